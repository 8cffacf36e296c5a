package io.culver.storage.embedded;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.file.PrivateFiles;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.BlobId;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.FileScrub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleting frees a full volume. Mounts a small file system, which only root may do. */
@Tag("slow")
class FullVolumeTest {
    private static final int MEBIBYTE = 1 << 20;
    private static final int LARGE = 128 << 10;

    @TempDir private Path folder;
    private Path disk = Path.of("");

    @BeforeEach
    void mount() throws IOException, InterruptedException {
        disk = Files.createDirectory(folder.resolve("disk"));
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", "size=130m", "tmpfs", "" + disk),
                "this user may not mount a tmpfs");
    }

    @AfterEach
    void unmount() throws InterruptedException {
        run("umount", "-l", "" + disk);
    }

    /** Small chunks are in tables, large ones in blob files. No file loses all of them. */
    @ParameterizedTest
    @ValueSource(ints = {16 << 10, LARGE})
    void deletingAFifthFreesRoomAfterARestart(int size) {
        int count;
        try (Store store = open(disk)) {
            count = fill(store, size);
        }
        long full = free();
        try (Store store = open(disk)) {
            IntStream.range(0, count).filter(it -> it % 5 == 0).forEach(it -> delete(store, it));
            eventually(() -> free() > full + 8 * MEBIBYTE && tryPut(store, count, size));
            IntStream.range(0, count)
                    .filter(it -> it % 5 != 0)
                    .forEach(it ->
                            assertEquals(chunk(it, size), store.blobs().getUnencrypted(id(it), 0)));
        }
    }

    /** Version 0.4 accepted mail until a flush failed. */
    @Test
    void opensAndFreesAStoreWhoseLogCannotBeFlushed() throws IOException {
        Path roomy = folder.resolve("roomy");
        try (Store store = open(roomy)) {
            IntStream.range(0, 360).forEach(it -> assertTrue(tryPut(store, it, LARGE)));
        }
        try (Store store = open(roomy)) {
            IntStream.range(360, 720).forEach(it -> assertTrue(tryPut(store, it, LARGE)));
            copy(roomy, disk);
        }
        try (Store store = open(disk)) {
            assertTrue(free() < 42 * MEBIBYTE, "less than the log has");
            assertTrue(!tryPut(store, 720, LARGE));
            IntStream.range(0, 100).forEach(it -> delete(store, it));
        }
        try (Store store = open(disk)) {
            IntStream.range(100, 719).forEach(it -> delete(store, it));
            eventually(() -> free() > 100 * MEBIBYTE && tryPut(store, 720, LARGE));
            assertEquals(chunk(719, LARGE), store.blobs().getUnencrypted(id(719), 0));
        }
    }

    @Test
    void aDiskThatFillsDuringTheDeletionLosesNothing() throws IOException {
        Path other = disk.resolve("other");
        try (Store store = open(disk)) {
            int count = fill(store, LARGE);
            eventually(() -> isFilledBy(other));

            MailException refusal =
                    assertThrows(
                            MailException.class,
                            () -> IntStream.range(1, count).forEach(it -> delete(store, it)));
            assertTrue(refusal.isDiskFull(), refusal::toString);
            assertTrue(
                    assertThrows(MailException.class, store.snapshots()::requireRoomForCopies)
                            .isDiskFull());

            Files.delete(other);
            eventually(() -> tryDelete(store, 1));
            IntStream.range(2, count).forEach(it -> delete(store, it));
            eventually(() -> free() > 80 * MEBIBYTE);
            assertEquals(chunk(0, LARGE), store.blobs().getUnencrypted(id(0), 0));
        }
    }

    @Test
    void aScrubTakesStepsThatFitAndWaitsWhileABackupSharesTheFiles() throws IOException {
        Path directory = disk.resolve("store");
        try (Store store = open(directory)) {
            FileScrub scrub = store.disk().scrub().orElseThrow();
            Instant later = Instant.EPOCH.plus(Duration.ofDays(7));
            assertFalse(scrub.runIfDue(Instant.EPOCH));
            IntStream.range(0, 560).forEach(it -> assertTrue(tryPut(store, it, LARGE)));
            store.backup().writeTo(disk.resolve("backup"));
            List<Path> before = DataDirectory.numbered(DataDirectory.database(directory), ".*blob");
            delete(store, 559);
            long free = free();
            assertThrows(MailException.class, () -> scrub.runIfDue(later));
            assertTrue(free() > free - MEBIBYTE);

            PrivateFiles.deleteDirectory(disk.resolve("backup"));
            assertTrue(free() < LiveFiles.size(before), "no room for one step");
            assertTrue(scrub.runIfDue(later));
            assertTrue(Files.notExists(before.getLast()));
            IntStream.range(0, 559)
                    .forEach(it ->
                            assertEquals(
                                    chunk(it, LARGE), store.blobs().getUnencrypted(id(it), 0)));
        }
    }

    @Test
    void aBackupNamesWhyItsDiskTakesNothing() throws InterruptedException {
        try (Store store = open(folder.resolve("store"))) {
            assertTrue(tryPut(store, 0, LARGE));
            Executable backUp = () -> store.backup().writeTo(disk.resolve("backup"));

            assertTrue(run("mount", "-o", "remount,size=64k", "" + disk));
            String full = assertThrows(MailException.class, backUp).toString();
            assertTrue(full.endsWith("No space left on device"), full);
            assertTrue(Files.notExists(disk.resolve("backup.part")));

            assertTrue(run("mount", "-o", "remount,ro", "" + disk));
            String closed = assertThrows(MailException.class, backUp).toString();
            assertTrue(closed.contains("Read-only file system; that of the Debian"), closed);
        }
    }

    private boolean isFilledBy(Path file) {
        try {
            Files.write(
                    file, new byte[Math.toIntExact(free() + Math.max(0, file.toFile().length()))]);
        } catch (IOException _) {
            // The store has taken some of the room meanwhile.
        }
        return free() == 0;
    }

    private static Store open(Path directory) {
        return EmbeddedStore.open(EmbeddedConfig.in(directory));
    }

    private long free() {
        return disk.toFile().getUsableSpace();
    }

    /** A compaction can cause an early refusal, which passes. */
    private static int fill(Store store, int size) {
        var count = new AtomicInteger();
        eventually(() -> {
            while (tryPut(store, count.get(), size)) {
                count.incrementAndGet();
            }
            return (long) count.get() * size > 90 * MEBIBYTE;
        });
        return count.get();
    }

    private static boolean tryPut(Store store, int number, int size) {
        try {
            store.blobs().putUnencrypted(id(number), 0, chunk(number, size));
            return true;
        } catch (MailException refusal) {
            assertEquals(
                    Cause.DISK_FULL.because("new mail must wait until room is freed").getMessage(),
                    refusal.getMessage());
            return false;
        }
    }

    private static boolean tryDelete(Store store, int number) {
        try {
            delete(store, number);
            return true;
        } catch (MailException _) {
            return false;
        }
    }

    private static void delete(Store store, int number) {
        store.blobs().delete(id(number), 1);
    }

    private static BlobId id(int number) {
        return new BlobId(new UUID(new SplittableRandom(number).nextLong(), number));
    }

    private static Octets chunk(int number, int size) {
        byte[] octets = new byte[size];
        new SplittableRandom(number).nextBytes(octets);
        return Octets.wrap(octets);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static boolean run(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        }
    }
}
