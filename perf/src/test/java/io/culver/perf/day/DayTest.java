package io.culver.perf.day;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.perf.TestServer;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Proof
class DayTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final List<Login> ACCOUNTS =
            List.of(
                    new Login("ann@example.org", "correct horse"),
                    new Login("bob@example.org", "battery staple"));

    @TempDir Path data;
    private CulverServer server;
    private Servers servers;

    @BeforeEach
    void addAccounts() throws Exception {
        servers = Servers.of(List.of(), List.of(), Trust.all());
        startServer();
        ACCOUNTS.forEach(it -> TestServer.addAccount(data, it.name(), it.password()));
        Inboxes.fill(servers, ACCOUNTS, 30, _ -> {});
    }

    private void startServer() throws IOException {
        server =
                TestServer.start(
                        data,
                        Map.of(
                                "culver.imap.drain-seconds",
                                1,
                                "culver.lmtp.enabled",
                                true,
                                "culver.lmtp.port",
                                0));
        servers.imap()
                .set(
                        List.of(
                                Endpoint.plain(
                                        server.frontend().orElseThrow().address().orElseThrow())));
        servers.lmtp().set(List.of(Endpoint.plain(server.lmtp().orElseThrow().address())));
    }

    @AfterEach
    void stopServer() {
        server.close();
    }

    @Test
    void timesEveryCommandAndReconnectsAfterBye() throws Exception {
        var each =
                new Mix(
                        Arrays.stream(Command.values())
                                .filter(Command::isPlanned)
                                .collect(Collectors.toMap(it -> it, _ -> 1)));
        try (Day day = Day.start(servers, new People(ACCOUNTS, 1, 1, 2))) {
            day.awaitConnected(PATIENCE);
            day.pace(each, 30);
            await(day, now -> now.failures() > 0 || now.times().size() == Command.values().length);
            day.pause();
            Figures before = day.figures();
            assertEquals(Map.of(), before.incidents());

            server.close();
            startServer();
            day.pace(Mix.only(Command.NOOP), 30);
            await(day, now -> now.since(before).of(Command.CONNECT).count() == 3);
            day.deliverToEach(2);
            Deliveries deliveries = day.finish();

            Figures after = day.figures().since(before);
            assertEquals(3, after.count(Incident.Kind.BYE));
            assertEquals(2, after.of(Command.DELIVERY).count());
            assertEquals(
                    new Deliveries(before.of(Command.DELIVERY).count() + 2, 0, 0, 0), deliveries);
        }
    }

    @Test
    void countsRefusalsAndMailThatIsMissing() throws Exception {
        var people =
                new People(
                        List.of(ACCOUNTS.getFirst(), new Login("nobody@example.org", "none")),
                        1,
                        0,
                        0);
        try (Day day = Day.start(servers, people)) {
            day.deliverToEach(1);
            try (Session session = Session.inbox(servers, ACCOUNTS.getFirst(), 0)) {
                session.command("MOVE 31 Trash");
            }

            assertEquals(new Deliveries(1, 1, 0, 0), day.finish());
            assertEquals(1, day.figures().failures());
            String text = day.figures().texts(Incident.Kind.REFUSED).firstKey();
            assertTrue(text.startsWith("RCPT: 550"), text);
        }
    }

    private static void await(Day day, Predicate<Figures> condition) throws InterruptedException {
        while (!condition.test(day.figures())) {
            Thread.sleep(20);
        }
    }
}
