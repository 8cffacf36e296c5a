package io.culver.standalone.backup;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver backup} copies what was acknowledged before, while clients append messages. */
@Tag("slow")
class BackupTest {
    private static final byte[] MAIL = "Subject: x\r\n\r\ny".getBytes(StandardCharsets.US_ASCII);

    @TempDir private Path folder;
    private final AtomicBoolean isEnough = new AtomicBoolean();

    @Test
    void restoresTheStateOfOneMoment() throws IOException, InterruptedException {
        Path data = folder.resolve("data");
        Path restored = folder.resolve("restored");
        var acknowledged = new AtomicInteger();
        int before;
        try (CulverServer server = Commands.serve(data)) {
            try (AdministrationClient administration = AdministrationClient.open(data)) {
                Commands.addAccount(administration, "ada");
            }
            Thread writer = Thread.ofVirtual().start(() -> append(server, acknowledged));
            while (acknowledged.get() < 20) {
                Thread.onSpinWait();
            }
            before = acknowledged.get();
            Commands.run(0, "backup", "--data=" + data, restored.resolve("store").toString());
            int after = acknowledged.get();
            Commands.refuses("exists already", "backup", "--data=" + data, restored + "/store");
            isEnough.set(true);
            writer.join();
            check(restored, before, after + 1);
        }
    }

    @Test
    void saysWhereTheServiceMayWrite() throws IOException {
        Path data = folder.resolve("data");
        try (CulverServer _ = Commands.serve(data)) {
            Path below = Files.createFile(folder.resolve("file")).resolve("today");
            Commands.refuses("cannot write " + below, "backup", "--data=" + data, below.toString());
            Commands.refuses(
                    "below /var/backups/culver", "backup", "--data=" + data, below.toString());
            Commands.refuses("this is for Cassandra", "backup", "--on=ssh {}", folder + "/today");
        }
    }

    @Test
    void theTimeOfTheLastBackupIsAMetric() throws IOException {
        Path data = folder.resolve("data");
        int port = ReservedPort.next();
        Map<String, Object> keys =
                Map.of("culver.management.enabled", true, "culver.management.port", port);
        double before = (double) Instant.now().getEpochSecond();
        try (CulverServer _ = Commands.serve(data, keys)) {
            eventually(() -> lastBackup(port) == 0);
            Commands.run(0, "backup", "--data=" + data, folder + "/today");
        }
        try (CulverServer _ = Commands.serve(data, keys)) {
            eventually(() -> lastBackup(port) >= before);
        }
    }

    private static double lastBackup(int port) throws IOException {
        try (var in = URI.create("http://127.0.0.1:" + port + "/prometheus").toURL().openStream()) {
            return Double.parseDouble(
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .replaceFirst(
                                    "(?s).*\nculver_last_backup_timestamp_seconds\\S* (\\S+).*",
                                    "$1"));
        }
    }

    @Test
    void refusesToKeepNoBackup() {
        assertTrue(
                Commands.output(2, "backup", "--shared", "--keep=0", folder.toString())
                        .contains("at least 1"));
        Commands.refuses(
                "has no finished backup", "backup", "--shared", "--keep=1", folder.toString());
    }

    private void append(CulverServer server, AtomicInteger acknowledged) {
        try (ImapClient client = Commands.logIn(server, "ada")) {
            while (!isEnough.get()) {
                client.append("INBOX", MAIL).orThrow();
                acknowledged.incrementAndGet();
            }
        }
    }

    private static void check(Path restored, int least, int most) throws IOException {
        assertEquals(
                "rwx------",
                PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(restored.resolve("store"))));
        try (CulverServer server = Commands.serve(restored);
                ImapClient client = Commands.logIn(server, "ada")) {
            String status =
                    client.command("STATUS INBOX (MESSAGES)")
                            .orThrow()
                            .untagged()
                            .getFirst()
                            .text();
            int messages = Integer.parseInt(status.replaceAll(".*MESSAGES (\\d+).*", "$1"));
            assertEquals(messages, Math.clamp(messages, least, most), status);
            Commands.run(0, "account", "verify", "--all", "--content", "--data=" + restored);
        }
    }
}
