package io.culver.storage.embedded;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.file.DurableFiles;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.testkit.disk.WriteErrors;
import io.culver.testkit.disk.WriteErrors.Call;
import io.culver.testkit.disk.WriteErrors.Errno;
import io.culver.testkit.disk.WriteErrors.Fault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A database whose disk fails, in a process of its own. {@code WriteErrorsIT} has all kinds. */
@Tag("slow")
class ReopeningTest {
    private static final byte[] CHUNK = new byte[100_000];

    @Test
    void aFailedWriteChangesNoRowAndTheNextOnesSucceed(@TempDir Path folder) throws Exception {
        Path store = folder.resolve("store");
        var java =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "--enable-native-access=ALL-UNNAMED",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WithFailingDisk.class.getName(),
                        store.toString());
        java.environment().putAll(WriteErrors.prepare(folder).environment());
        Process child = java.redirectErrorStream(true).start();
        var output = new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, child.waitFor(), output);

        try (Database database = open(store)) {
            for (Errno error : Call.SYNC.errors()) {
                assertTrue(has(database, "chunk", error) && has(database, "later", error));
                assertFalse(has(database, "failed", error));
            }
        }
    }

    private static Database open(Path store) {
        return new Recovery(store).open(EmbeddedConfig.in(store));
    }

    private static byte[] key(String name, Errno error) {
        return (name + error).getBytes(StandardCharsets.US_ASCII);
    }

    private static boolean has(Database database, String name, Errno error) {
        return database.get(ColumnFamily.CHUNK, key(name, error)).isPresent();
    }

    /** Ends without closing the database. */
    static final class WithFailingDisk {
        private final WriteErrors disk;
        private final Database database;
        private final Path backup;

        private WithFailingDisk(WriteErrors disk, Database database, Path backup) {
            this.backup = backup;
            this.disk = disk;
            this.database = database;
        }

        public static void main(String[] arguments) throws IOException {
            Path store = Path.of(arguments[0]);
            WriteErrors disk = WriteErrors.ofThisProcess();
            var process = new WithFailingDisk(disk, open(store), store.resolveSibling("backup"));
            Call.SYNC.errors().forEach(process::failSync);
            disk.failOnce(new Fault("*/store", Call.SYNC, Errno.EIO));
            assertThrows(IOException.class, () -> DurableFiles.sync(store));
            DurableFiles.sync(Path.of("/proc")); // which has no syncs
            Runtime.getRuntime().halt(0);
        }

        /** An upload has written its chunk before the failure, and its entry comes afterwards. */
        private void failSync(Errno error) {
            database.putUnsynced(ColumnFamily.CHUNK, key("chunk", error), CHUNK);
            disk.failAlways(new Fault("*/store/*", Call.SYNC, error));
            assertEquals(MailError.OUTCOME_UNKNOWN, refusalOf("failed", error));
            assertEquals(MailError.UNAVAILABLE, refusalOf("refused", error));
            assertTrue(database.condition().stoppedBy().isPresent());
            assertTrue(has(database, "chunk", error));
            String noBackup =
                    assertThrows(IOException.class, () -> database.copyTo(backup)).toString();
            assertTrue(noBackup.contains("the store's own disk takes no writes"), noBackup);

            disk.end();
            eventually(() -> database.condition().stoppedBy().equals(Optional.empty()));
            put("later", error);
            assertArrayEquals(
                    CHUNK, database.get(ColumnFamily.CHUNK, key("chunk", error)).orElseThrow());
            assertFalse(has(database, "failed", error) || has(database, "refused", error));
        }

        private MailError refusalOf(String name, Errno error) {
            return assertThrows(MailException.class, () -> put(name, error)).error();
        }

        private void put(String name, Errno error) {
            database.write(batch -> batch.put(ColumnFamily.CHUNK, key(name, error), CHUNK));
        }
    }
}
