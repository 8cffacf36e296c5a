package io.culver.standalone.bucket;

import static io.culver.standalone.bucket.BucketServer.assertMail;
import static io.culver.standalone.bucket.BucketServer.mail;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code objects move} and {@code objects return} with {@code --background}. */
@Tag("slow")
class OldMailTasksTest {
    private static final List<byte[]> FEW =
            List.of(mail(1, 100), mail(2, 20_000), mail(3, 1_500_000));

    @TempDir private Path folder;
    private final FakeS3 bucket = new FakeS3();

    OldMailTasksTest() throws IOException {}

    @AfterEach
    void stop() {
        bucket.close();
    }

    private Path data() {
        return folder.resolve("data");
    }

    private BucketServer serve(Map<String, Object> more) throws IOException {
        return new BucketServer(data(), bucket, more);
    }

    @Test
    void tasksMoveAndReturnMail() throws IOException {
        try (BucketServer server = serve(Map.of())) {
            server.fill(FEW);
            String moved = awaitTask(server, "objects move");
            assertTrue(moved.contains("\"freed\":3"), moved);
            assertTrue(
                    server.run("objects status")
                            .contains("in the bucket only: 3 messages, 1.5 MiB"));

            String returned = awaitTask(server, "objects return");
            assertTrue(returned.contains("\"returned\":3"), returned);
        }
        try (CulverServer server = Commands.serve(data());
                ImapClient client = BucketServer.inbox(server)) {
            assertMail(FEW, client);
        }
    }

    @Test
    void aMoveThatWaitsCanBeCancelled() throws IOException {
        try (BucketServer server = serve(Map.of("settle", "1h"))) {
            server.fill(FEW);
            String task = server.run("objects move --background").getLast();
            eventually(() -> server.run("task show " + task).toString().contains("\"written\":3"));

            server.run("task cancel " + task);

            server.refuses("is not done", "task wait " + task);
            assertTrue(server.run("task show " + task).toString().contains("cancelled"));
            try (ImapClient client = server.inbox()) {
                assertMail(FEW, client);
            }
        }
    }

    @Test
    void aMoveWithoutASearchNodeIsRefusedBeforeItWrites() throws IOException {
        try (BucketServer server = serve(Map.of())) {
            server.fill(FEW);
        }
        Map<String, Object> alone =
                Map.of(
                        "culver.role",
                        "mailbox",
                        "culver.warm-up",
                        false,
                        "culver.mailbox.port",
                        ReservedPort.next(),
                        "culver.search.target",
                        "127.0.0.1:" + ReservedPort.next());
        try (var server = new BucketServer(data(), bucket, Map.of("round", "0s"), alone)) {
            server.refuses("Rows stay until the search index has their mail", "objects move");
            String status = server.run("objects status").toString();
            assertTrue(status.contains("in the store only: 3 messages"), status);
        }
    }

    private static String awaitTask(BucketServer server, String command) {
        String task = server.run(command + " --background").getLast();
        return String.join("\n", server.run("task wait " + task));
    }
}
