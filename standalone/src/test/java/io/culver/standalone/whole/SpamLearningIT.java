package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.FakeRspamd;
import io.culver.testkit.net.FakeRspamd.Call;
import io.culver.testkit.net.FakeRspamd.Reply;
import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Messages are moved to Junk and back while the filter hangs, refuses and restarts, and Culver is
 * killed. Each must be learned as spam, and last as ham.
 */
class SpamLearningIT {
    private static final int MOVED_AT_ONCE = 125;

    @TempDir private Path folder;

    private final FakeRspamd rspamd = new FakeRspamd();
    private final AtomicInteger calls = new AtomicInteger();
    private final int port = CulverProcess.freePort();

    @AfterEach
    void stop() {
        rspamd.close();
    }

    @Test
    void eachOfSomeMessagesIsLearned() throws Exception {
        moveThereAndBack(250, 1);
    }

    @Test
    @Proof
    void eachOfManyMessagesIsLearned() throws Exception {
        moveThereAndBack(ProofSize.of(1_000, 10_000), 3);
    }

    @Test
    @Proof
    void anotherNodeSendsTheLessonsOfOneThatIsKilled() throws Exception {
        int count = 1_000;
        List<Integer> ports = List.of(CulverProcess.freePort(), CulverProcess.freePort());
        try (var cluster = new Cluster(folder, CassandraNode.shared(), "spam_learning")) {
            cluster.certify();
            cluster.route(ports);
            cluster.configure(settings());
            List<CulverProcess> nodes =
                    List.of(
                            cluster.startMailbox(ports.getFirst()),
                            cluster.startMailbox(ports.getLast()));
            cluster.startFrontend(ports.getFirst(), port);
            rspamd.answer(
                    _ -> calls.incrementAndGet() > 150 ? new Reply(503, "Away") : Reply.LEARNED);
            rspamd.start();
            move(count);
            Predicate<CulverProcess> sends =
                    it -> it.output().contains("Spam filter does not learn");
            eventually(() -> nodes.stream().anyMatch(sends));

            nodes.stream().filter(sends).findFirst().orElseThrow().kill();
            rspamd.answer(_ -> misbehave(calls.incrementAndGet() % count));

            awaitAll(count);
        }
        check(count);
    }

    private String settings() {
        return "spam: {rspamd: \"%s\", timeout: 1s}".formatted(rspamd.address());
    }

    /** Each restart of Culver but the second is a kill. */
    private void moveThereAndBack(int count, int restarts) throws Exception {
        int period = Math.min(count * 3 / 4, 1_500);
        rspamd.start().answer(_ -> misbehave(calls.incrementAndGet() % period));
        for (int round = 0; round <= restarts; round++) {
            try (CulverProcess culver = start()) {
                if (round == 0) {
                    move(count);
                }
                if (round == restarts) {
                    awaitAll(count);
                } else {
                    interrupt(culver, 2 * count * (round + 1) / (restarts + 1), round != 1);
                }
            }
        }
        check(count);
    }

    private static Reply misbehave(int call) {
        return switch (call) {
            case 40 -> Reply.HANG;
            case 60, 61, 62 -> new Reply(503, "Overloaded");
            case 80 -> new Reply(401, "{\"error\":\"Unauthorized\"}");
            default -> Reply.LEARNED;
        };
    }

    private CulverProcess start() throws IOException, InterruptedException {
        String config = "culver: {warm-up: false, " + settings() + "}";
        return CulverProcess.start(
                "serve",
                "--config=" + Files.writeString(folder.resolve("culver.yml"), config),
                "--data=" + folder.resolve("data"),
                "--port=" + port,
                "--insecure-plaintext-login",
                "--account=" + CulverProcess.ACCOUNT,
                "--password=" + CulverProcess.PASSWORD);
    }

    /** Moves by MOVE and by COPY in turn. The filter is away for the way back. */
    private void move(int count) throws IOException {
        try (ImapClient client = CulverProcess.logIn(port)) {
            for (int first = 0; first < count; first += MOVED_AT_ONCE) {
                client.command(
                                IntStream.range(first, first + MOVED_AT_ONCE)
                                        .mapToObj(SpamLearningIT::message)
                                        .map(it -> " {" + it.length() + "+}\r\n" + it)
                                        .collect(Collectors.joining("", "APPEND INBOX", "")))
                        .orThrow();
            }
            moveAll(client, count, "INBOX", "Junk");
            rspamd.close();
            moveAll(client, count, "Junk", "INBOX");
            rspamd.start();
        }
    }

    private static String message(int number) {
        return "Message-ID: <%s@example.org>\r\nSubject: Offer\r\n\r\nText\r\n".formatted(number);
    }

    private static void moveAll(ImapClient client, int count, String from, String to) {
        client.command("SELECT " + from).orThrow();
        String some = " 1:" + MOVED_AT_ONCE + " ";
        for (int i = 0; i < count / MOVED_AT_ONCE; i++) {
            if (i % 2 == 0) {
                client.command("MOVE" + some + to).orThrow();
            } else {
                client.command("COPY" + some + to).orThrow();
                client.command("STORE" + some + "+FLAGS.SILENT (\\Deleted)").orThrow();
                client.command("EXPUNGE").orThrow();
            }
        }
    }

    /** Restarts the filter shortly before it has learned so much, and ends Culver then. */
    private void interrupt(CulverProcess culver, int learned, boolean kills)
            throws IOException, InterruptedException {
        awaitLearned(learned - 50);
        rspamd.start();
        awaitLearned(learned);
        if (kills) {
            culver.kill();
        } else {
            assertEquals(143, culver.stop(), culver::output); // 128 + SIGTERM
        }
    }

    private void awaitLearned(int count) {
        for (int seen = rspamd.count(); seen < count; seen = rspamd.count()) {
            int before = seen;
            eventually(() -> rspamd.count() > before);
        }
    }

    /** The last lesson of the log is that about the last message. */
    private void awaitAll(int count) {
        var last = new AtomicBoolean();
        while (!last.get()) {
            int before = rspamd.count();
            eventually(() -> {
                last.set(rspamd.last().filter(it -> isLast(it, count)).isPresent());
                return last.get() || rspamd.count() > before;
            });
        }
    }

    private static boolean isLast(Call call, int count) {
        return call.path().equals("/learnham") && call.message().equals(message(count - 1));
    }

    private void check(int count) {
        Map<String, List<Call>> byMessage =
                rspamd.learned().stream().collect(Collectors.groupingBy(Call::message));
        assertEquals(count, byMessage.size());
        for (int i = 0; i < count; i++) {
            List<Call> lessons = byMessage.getOrDefault(message(i), List.of());
            assertEquals("/learnspam", lessons.getFirst().path(), lessons::toString);
            assertEquals("/learnham", lessons.getLast().path(), lessons::toString);
            assertEquals(1, lessons.stream().map(Call::id).distinct().count(), lessons::toString);
        }
        assertEquals(count, rspamd.learned().stream().map(Call::id).distinct().count());
        System.out.printf(
                "%s lessons: %s requests, %s learned%n", 2 * count, calls.get(), rspamd.count());
    }
}
