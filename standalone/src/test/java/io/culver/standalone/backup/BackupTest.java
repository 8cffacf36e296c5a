package io.culver.standalone.backup;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.Registry;
import io.culver.node.admin.lastbackup.LastBackup;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.disk.FileDamage;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    void aDamagedFileIsNamedByTheBackupAndByItsCheck() throws IOException {
        Path data = folder.resolve("data");
        Path first = folder.resolve("first");
        Path table;
        try (CulverServer server = Commands.serve(data)) {
            Commands.run(0, "backup", "--data=" + data, first.toString());
            assertEquals(
                    List.of(first + " is whole"),
                    Commands.run(0, "backup", "--check", first.toString()));
            Optional<LastBackup> last = LastBackup.anywhere(registry(server), Instant.now());
            table = FileDamage.last(data.resolve("store"), ".*\\.sst");
            FileDamage.flip(table, 10, 0);

            Commands.refuses(table.toString(), "backup", "--data=" + data, folder + "/second");

            assertEquals(last, LastBackup.anywhere(registry(server), Instant.now()));
        }
        Commands.refuses(
                first + "/rocksdb/" + table.getFileName(), "backup", "--check", first.toString());
    }

    /** In a meta, in a small message, and in the first chunk of a large one. */
    @ParameterizedTest
    @CsvSource({"true, 20000, sst", "false, 20000, sst", "false, 100000, blob"})
    void aPackWithADamagedMessageFailsAndReplacesNoOther(boolean isHeader, int size, String kind)
            throws IOException {
        Path data = folder.resolve("data");
        Path pack = folder.resolve("ada.culver");
        byte[] noise = new byte[size];
        new SplittableRandom(1).nextBytes(noise);
        try (CulverServer server = Commands.serve(data)) {
            try (AdministrationClient administration = AdministrationClient.open(data)) {
                Commands.addAccount(administration, "ada");
            }
            try (ImapClient client = Commands.logIn(server, "ada")) {
                String text =
                        (isHeader ? "" : "Subject: x\r\n\r\n")
                                + Base64.getMimeEncoder().encodeToString(noise);
                client.append("INBOX", text.getBytes(StandardCharsets.US_ASCII)).orThrow();
            }
            Commands.run(0, "account", "pack", "ada", pack.toString(), "--data=" + data);
        }
        byte[] sound = Files.readAllBytes(pack);
        Path largest =
                FileDamage.filesIn(data.resolve("store")).stream()
                        .filter(it -> it.toString().endsWith(kind))
                        .max(Comparator.comparingLong(it -> it.toFile().length()))
                        .orElseThrow();
        FileDamage.flip(largest, size / 2, 0);
        try (CulverServer _ = Commands.serve(data)) {
            Commands.refuses(
                    "is not replaced", "account", "pack", "ada", pack.toString(), "--data=" + data);
            assertArrayEquals(sound, Files.readAllBytes(pack));
            assertEquals(
                    "messages that are damaged or missing: 1",
                    Commands.run(1, "account", "pack", "ada", pack + ".new", "--data=" + data)
                            .getLast());
            assertIncompleteInBackground(data, pack);
            assertArrayEquals(sound, Files.readAllBytes(pack));
        }
        try (CulverServer _ = Commands.serve(folder.resolve("new"))) {
            Commands.run(0, "account", "unpack", pack + ".new", "--data=" + folder.resolve("new"));
        }
    }

    private static void assertIncompleteInBackground(Path data, Path pack) {
        String where = "--data=" + data;
        String task = Commands.run(0, "account", "pack", "ada", "--background", where).getFirst();
        String said = Commands.output(1, "task", "wait", task, where);
        assertTrue(said.contains("is incomplete"), said);
        Commands.refuses("is not replaced", "task", "download", task, pack.toString(), where);
    }

    private static Registry registry(CulverServer server) {
        return server.node().orElseThrow().core().accounts().store().registry();
    }

    /** Linux has a file system of its own there. */
    private static final class OtherDisk implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext test)
                throws IOException {
            return Files.createTempDirectory(Path.of("/dev/shm"), "backup");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theTimeOfTheLastBackupToAnotherDiskIsAMetric(
            @TempDir(factory = OtherDisk.class) Path other) throws IOException {
        Path data = folder.resolve("data");
        int port = ReservedPort.next();
        Map<String, Object> keys =
                Map.of("culver.management.enabled", true, "culver.management.port", port);
        double before = (double) Instant.now().getEpochSecond();
        try (CulverServer server = Commands.serve(data, keys)) {
            eventually(() -> lastBackup(port) == 0);
            String said = Commands.output(0, "backup", "--data=" + data, folder + "/today");
            assertTrue(said.contains("on the store's own disk"), said);
            assertEquals(Optional.empty(), LastBackup.of(registry(server)));
            said = Commands.output(0, "backup", "--data=" + data, other + "/today");
            assertFalse(said.contains("own disk"), said);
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
        try (CulverServer server = Commands.rehearse(restored);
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
