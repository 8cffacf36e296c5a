package io.culver.perf.ageing;

import io.culver.model.MailException;
import io.culver.perf.measure.BenchmarkMail;
import io.culver.perf.measure.MailMixture;
import io.culver.perf.server.WholeCulver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One range of the ring loses its quorum. A day and a restart later, all that concerns one account
 * must work.
 */
final class LostRange {
    private static final List<Map.Entry<String, String>> COMMANDS =
            List.of(
                    Map.entry("account show", "{'account':'eve'}"),
                    Map.entry("account rename", "{'account':'eve','newName':'eva'}"),
                    Map.entry("account delete", "{'account':'eva'}"),
                    Map.entry("account undelete", "{'account':'eva'}"),
                    Map.entry("account verify", "{'account':'eva','content':true}"),
                    Map.entry("account pack", "{'account':'eva'}"),
                    Map.entry("hold add", "{'matter':'order','accounts':['eva']}"),
                    Map.entry("account add", "{'account':'joe','password':'a long enough secret'}"),
                    Map.entry("account delete", "{'account':'joe'}"),
                    Map.entry("site erase", "{'account':'joe'}"));

    private LostRange() {}

    static void run(Lab lab) throws IOException, InterruptedException {
        try (WholeCulver server = lab.server(Lab.KEYSPACE)) {
            server.start();
            List.of("eve", Habit.KEEPER.login(), Habit.POP.login()).forEach(server::add);
            var mail = new BenchmarkMail(MailMixture.chosen());
            Habit.KEEPER.liveOneDay(server, mail.messages(1));
            server.kill();
            lab.cassandra().loseOneToken();
            lab.clock().jump(Duration.ofHours(25));
            server.start();
            if (refusal(server, "account list", "{}").isEmpty()) {
                lab.figures().fail("the ring has no hole");
            }
            List<String> refused =
                    COMMANDS.stream()
                            .flatMap(it -> refusal(server, it.getKey(), it.getValue()).stream())
                            .toList();
            refused.forEach(lab.figures()::fail);
            lab.figures().add("refused-commands", refused.size());
            Habit.KEEPER.liveOneDay(server, mail.messages(3));
            Habit.POP.liveOneDay(server, mail.messages(3));
        }
    }

    private static Optional<String> refusal(WholeCulver server, String command, String arguments) {
        try {
            var _ = server.run(command, arguments);
            return Optional.empty();
        } catch (MailException refusal) {
            return Optional.of(command + ": " + refusal.getMessage());
        }
    }
}
