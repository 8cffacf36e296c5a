package io.culver.storage.embedded;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.storage.UnusableStoreException;
import io.culver.testkit.disk.PowerCutDisk;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Durability of an embedded store when its process ends or is killed, and directories that cannot
 * be opened.
 */
class EmbeddedDurabilityTest {
    private static final Octets SOME = Octets.wrap("some".getBytes(StandardCharsets.UTF_8));

    @TempDir private Path directory;
    private final AccountId account = new AccountId(UUID.randomUUID());

    /** RocksDB refuses to open a database with a family that the program does not name. */
    @Test
    void hasOnlyTheFamiliesThatEarlierVersionsOpen() throws Exception {
        open().close();
        try (var options = new Options()) {
            List<String> families =
                    RocksDB.listColumnFamilies(options, directory.resolve("rocksdb").toString())
                            .stream()
                            .map(name -> new String(name, StandardCharsets.US_ASCII))
                            .toList();
            assertEquals(
                    List.of("default", "log", "object", "meta", "chunk", "directory", "index"),
                    families);
        }
    }

    @Test
    void keepsEverythingWhenItIsClosed() {
        BlobId blob = new BlobId(UUID.randomUUID());
        ObjectId object = new ObjectId(UUID.randomUUID());
        DirectoryEntry entry =
                new DirectoryEntry(new LoginName("ada"), account, new PasswordHash("$x$y"));
        Head head;
        try (var store = open()) {
            store.accountLog().create(account, Head.EMPTY);
            store.blobs().putUnencrypted(blob, 2, SOME);
            store.snapshots().put(account, object, SOME);
            store.accounts().directory().add(entry);
            head = append(store, append(store, Head.EMPTY));
            Checkpoint checkpoint = new Checkpoint(new ModSeq(1), object);
            store.accountLog().install(account, Optional.empty(), checkpoint, new ModSeq(1));
        }
        try (var store = open()) {
            Head found = store.accountLog().head(account).orElseThrow();
            assertEquals(head.seq(), found.seq());
            assertEquals(head.commit(), found.commit());
            assertEquals(new ModSeq(1), found.floor());
            assertEquals(1, store.accountLog().entries(account, new ModSeq(1), 9).size());
            assertEquals(SOME, store.blobs().getUnencrypted(blob, 2));
            assertEquals(
                    SOME, store.snapshots().get(account, found.checkpoint().orElseThrow().root()));
            assertEquals(Optional.of(entry), store.accounts().directory().find(entry.login()));
            assertInstanceOf(
                    AppendOutcome.Appended.class,
                    store.accountLog().append(account, found, commit()));
        }
    }

    /** Rules F3, F12. */
    @Test
    @Tag("slow")
    void keepsWhatWasAcknowledgedWhenItsProcessIsKilled() throws Exception {
        long acknowledged = appendInAnotherProcess(300);
        try (var store = open()) {
            Head head = store.accountLog().head(account).orElseThrow();
            assertTrue(head.seq().value() >= acknowledged);
            var entries = store.accountLog().entries(account, ModSeq.ZERO, Integer.MAX_VALUE);
            assertEquals(head.seq().value(), entries.size());
            for (long seq = 1; seq <= head.seq().value(); seq++) {
                BlobId blob = AppendUntilKilled.blobOf(account, seq);
                assertEquals(AppendUntilKilled.chunkOf(seq), store.blobs().getUnencrypted(blob, 0));
            }
        }
    }

    @Test
    @Tag("slow")
    void aTruncatedWriteAheadLogLosesOnlyItsEnd() throws Exception {
        long acknowledged = appendInAnotherProcess(50);
        tearLastOctets(10);
        try (var store = open()) {
            Head head = store.accountLog().head(account).orElseThrow();
            assertTrue(head.seq().value() >= acknowledged - 1);
            var entries = store.accountLog().entries(account, ModSeq.ZERO, Integer.MAX_VALUE);
            assertEquals(head.seq().value(), entries.size());
            append(store, head);
        }
    }

    /** After a failed sync, the message is there if the process restarts. */
    @Test
    void aFullDiskRefusesOnlyWhatIsNotInTheLog() {
        assertEquals(MailError.UNAVAILABLE, errorIfFull("While appending to file"));
        assertEquals(MailError.OUTCOME_UNKNOWN, errorIfFull("While fdatasync"));
    }

    private static MailError errorIfFull(String doing) {
        return RocksFailures.ofSyncedWrite(
                        new Status(
                                Status.Code.IOError,
                                Status.SubCode.NoSpace,
                                doing + ": 000012.log: No space left on device"))
                .error();
    }

    /** Otherwise they would look like those of expunged messages. */
    @Test
    void findsDamagedMetas() throws IOException {
        List<EmailId> ids = LongStream.rangeClosed(1, 60).mapToObj(EmailId::new).toList();
        try (var store = open()) {
            for (EmailId id : ids) {
                store.messages().put(account, id, meta(store, id));
            }
        }
        open().close(); // writes what is in the log to tables
        damageTables();
        try (var store = open()) {
            for (List<EmailId> some : List.of(ids, ids.reversed())) {
                MetaPage page = store.messages().get(account, some);
                assertFalse(page.found().isEmpty());
                assertFalse(page.damaged().isEmpty());
                assertEquals(ids.size(), page.found().size() + page.damaged().size());
            }
        }
    }

    /** The meta of a message with a header that cannot be compressed. */
    private MessageMeta meta(Store store, EmailId id) {
        byte[] octets = new byte[2_000];
        new SplittableRandom(id.value()).nextBytes(octets);
        var content =
                new ContentWriter(
                        store.blobs(),
                        account,
                        new PendingWrites(Runnable::run),
                        ContentBlob.of(account, id),
                        new DataSize(octets.length),
                        false);
        content.write(ByteBuffer.wrap(octets));
        return content.finish();
    }

    /** Damages the first rows of each large table. */
    private void damageTables() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("rocksdb"))) {
            for (Path file :
                    files.filter(it -> it.toString().endsWith(".sst") && size(it) > 10_000)
                            .toList()) {
                try (var table = new RandomAccessFile(file.toFile(), "rw")) {
                    table.seek(500);
                    int octet = table.read();
                    table.seek(500);
                    table.write(~octet);
                }
            }
        }
    }

    @Test
    void refusesADirectoryInUse() {
        try (var _ = open()) {
            var refusal = assertThrows(UnusableStoreException.class, this::open);
            assertEquals(
                    "data directory " + directory + " is in use by another process",
                    refusal.getMessage());
        }
        assertDoesNotThrow(() -> open().close());
    }

    @Test
    void keepsTheMarkOfLegalHoldsBesideTheOthers() throws IOException {
        try (Store store = open()) {
            store.marks().markHolds();
            store.marks().markHolds();
            assertFalse(store.marks().isSite() || store.parcels().needsBucket().isSet());
            store.parcels().needsBucket().set(true);
            store.parcels().needsBucket().set(false);
        }
        open().close();
        assertEquals("culver-store 8043\n", Files.readString(directory.resolve("FORMAT")));
    }

    @Test
    void keepsTheMarksOfASiteAndOfABucketApart() throws IOException {
        try (Store store = open()) {
            assertFalse(store.marks().isSite());
            store.marks().markAsSite();
            assertFalse(store.parcels().needsBucket().isSet());
            store.parcels().needsBucket().set(true);
        }
        try (Store store = open()) {
            assertTrue(store.marks().isSite() && store.parcels().needsBucket().isSet());
            store.parcels().needsBucket().set(false);
        }
        assertEquals("culver-store 8039\n", Files.readString(directory.resolve("FORMAT")));
    }

    @ParameterizedTest
    @ValueSource(ints = {66, 8066, 9035, 1_000_035})
    void refusesANewerFormat(int number) throws IOException {
        open().close();
        Files.writeString(directory.resolve("FORMAT"), "culver-store " + number + "\n");
        var refusal = assertThrows(UnusableStoreException.class, this::open);
        assertEquals(
                "data directory "
                        + directory
                        + " was written by a newer Culver (format "
                        + number
                        + ", this one is 0.8): run that"
                        + " version; if there was none, "
                        + directory.resolve("FORMAT")
                        + " is damaged",
                refusal.getMessage());
    }

    @Test
    void refusesAnUnknownFormat() throws IOException {
        open().close();
        Files.writeString(directory.resolve("FORMAT"), "some other program\n");
        var refusal = assertThrows(UnusableStoreException.class, this::open);
        assertEquals(
                directory.resolve("FORMAT")
                        + " is missing, damaged or not Culver's: if this is your store, its mail is"
                        + " untouched; write the line 'culver-store 3' into that file",
                refusal.getMessage());
    }

    /** Earlier versions did not sync the file. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0"})
    void opensAStoreWhoseFormatAPowerCutLeftEmpty(String left) throws IOException {
        try (var store = open()) {
            store.accountLog().create(account, Head.EMPTY);
        }
        Files.writeString(directory.resolve("FORMAT"), left);
        try (var store = open()) {
            assertTrue(store.accountLog().head(account).isPresent());
        }
        assertEquals("culver-store 2\n", Files.readString(directory.resolve("FORMAT")));
    }

    @Test
    @Tag("slow")
    void aNewStoreAndItsBackupSurviveAPowerCut() throws IOException {
        Optional<PowerCutDisk> mounted = PowerCutDisk.mountAt(directory.resolve("disk"));
        assumeTrue(mounted.isPresent(), "this user may not mount a file system");
        try (PowerCutDisk disk = mounted.orElseThrow()) {
            Path fresh = disk.root().resolve("data/store");
            Path backup = disk.root().resolve("backups/today");
            EmbeddedStore.open(EmbeddedConfig.in(fresh)).close();
            try (var store = EmbeddedStore.open(EmbeddedConfig.in(directory.resolve("store")))) {
                store.accountLog().create(account, Head.EMPTY);
                store.backup().writeTo(backup);
            }

            disk.cutPower();

            assertEquals("culver-store 8035\n", Files.readString(fresh.resolve("FORMAT")));
            assertEquals("culver-store 8035\n", Files.readString(backup.resolve("FORMAT")));
            try (var store = EmbeddedStore.open(EmbeddedConfig.in(backup))) {
                assertTrue(store.accountLog().head(account).isPresent());
            }
        }
    }

    @Test
    void tellsFilesOfAnotherUserFromADirectoryInUse() {
        assertTrue(
                refusal("while open a file for lock: x/LOCK: Permission denied")
                        .contains("check that this user owns its files"));
        assertTrue(
                refusal("While lock file: x/LOCK: Resource temporarily unavailable")
                        .endsWith("is in use by another process"));
    }

    private String refusal(String reason) {
        var status = new Status(Status.Code.IOError, Status.SubCode.None, reason);
        return String.valueOf(
                RocksFailures.ofOpening(directory, new RocksDBException(status)).getMessage());
    }

    @Test
    void refusesADirectoryThatCannotBeCreated() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        var refusal =
                assertThrows(
                        UnusableStoreException.class,
                        () -> EmbeddedStore.open(EmbeddedConfig.in(file.resolve("below"))));
        assertEquals(1, String.valueOf(refusal.getMessage()).lines().count());
    }

    @Test
    void aClosedStoreIsUnavailable() {
        var store = open();
        store.close();
        store.close();
        var refusal = assertThrows(MailException.class, () -> store.accountLog().head(account));
        assertEquals(MailError.UNAVAILABLE, refusal.error());
        assertThrows(MailException.class, () -> store.accountLog().create(account, Head.EMPTY));
    }

    /** Appends in a child process, kills it, and returns the last acknowledged sequence number. */
    private long appendInAnotherProcess(int atLeast) throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                AppendUntilKilled.class.getName(),
                                directory.toString(),
                                account.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            long last = 0;
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.startsWith(AppendUntilKilled.ACKNOWLEDGED)) {
                    last =
                            Long.parseLong(
                                    line,
                                    AppendUntilKilled.ACKNOWLEDGED.length(),
                                    line.length(),
                                    10);
                }
                if (last == atLeast) {
                    process.toHandle().destroyForcibly(); // keeps the output open
                }
            }
            assertTrue(process.waitFor(30, TimeUnit.SECONDS));
            assertTrue(last >= atLeast, () -> "the process ended by itself");
            return last;
        } finally {
            process.destroyForcibly();
        }
    }

    private void tearLastOctets(int count) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("rocksdb"))) {
            Path newest =
                    files.filter(file -> file.toString().endsWith(".log"))
                            .filter(file -> size(file) > count)
                            .max(Path::compareTo)
                            .orElseThrow();
            try (var log = new RandomAccessFile(newest.toFile(), "rw")) {
                log.setLength(log.length() - count);
            }
        }
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Store open() {
        return EmbeddedStore.open(EmbeddedConfig.in(directory));
    }

    private Head append(Store store, Head head) {
        var outcome = store.accountLog().append(account, head, commit());
        return assertInstanceOf(AppendOutcome.Appended.class, outcome).head();
    }

    private static Commit commit() {
        return new Commit(new CommitId(UUID.randomUUID()), List.of(SOME));
    }
}
