package io.culver.perf.measure;

import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Unit;
import io.culver.perf.server.MailServer;
import io.culver.testkit.imap.ImapClient;
import java.util.List;
import java.util.stream.Stream;

/** Measures a command that one client repeats in INBOX. */
public record CommandRate(String name, Sizes sizes) implements Measure {
    /** The commands with which a mail program opens a mailbox. */
    public static List<Measure> all(Sizes sizes) {
        return Stream.concat(
                        Stream.of(SelectAndFetch.SELECT, SortAndThread.BY_SUBJECT),
                        FetchSpeed.commands(sizes).stream())
                .<Measure>map(it -> new CommandRate(it, sizes))
                .toList();
    }

    @Override
    public void run(MailServer server, Report report) throws InterruptedException {
        sizes.load(1)
                .run(
                        server,
                        report,
                        Quantity.of("`" + name + "`", Unit.COMMANDS_PER_SECOND),
                        _ -> new Repeater(server.login(), name));
    }

    private record Repeater(ImapClient client, String command) implements Load.Client {
        Repeater {
            client.command("EXAMINE INBOX").orThrow();
        }

        @Override
        public String work() {
            Timing.run(client, command, _ -> {});
            return command;
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
