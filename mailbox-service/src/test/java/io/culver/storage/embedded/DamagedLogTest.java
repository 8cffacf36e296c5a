package io.culver.storage.embedded;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.storage.UnusableStoreException;
import io.culver.storage.embedded.RecordFile.Rest;
import io.culver.testkit.disk.FileDamage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A store that was killed, and whose write-ahead log or manifest is damaged then. */
class DamagedLogTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 1));
    private static final int IN_TABLES = 3;
    private static final int ENTRIES = 10;
    private static final int BLOCK = 32 << 10;

    /** The entry that spans three blocks of the log. */
    private static final int LARGE = 7;

    @TempDir private Path folder;
    private Path store = Path.of("");
    private Path log = Path.of("");

    /** Where each record of the log ends. */
    private final List<Long> ends = new ArrayList<>();

    @BeforeEach
    void writeAndKill() throws IOException {
        Path running = folder.resolve("running");
        try (Store first = EmbeddedStore.open(EmbeddedConfig.in(running))) {
            first.accountLog().create(ACCOUNT, Head.EMPTY);
            for (int i = 1; i <= IN_TABLES; i++) {
                append(first, i);
            }
        }
        try (Store second = EmbeddedStore.open(EmbeddedConfig.in(running))) {
            for (int i = IN_TABLES + 1; i <= ENTRIES; i++) {
                append(second, i);
                ends.add(Files.size(FileDamage.last(running, ".*\\.log")));
            }
            store = FileDamage.copy(running, folder.resolve("store"));
        }
        log = FileDamage.last(store, ".*\\.log");
    }

    @Test
    @Tag("slow")
    void noFlippedBitLooksLikeATornEnd() throws IOException {
        long last = ends.get(ends.size() - 2);
        for (long at = 0; at < ends.getLast(); at += isNearAHeader(at) ? 1 : 17) {
            for (int bit = 0; bit < Byte.SIZE; bit += isNearAHeader(at) ? 1 : Byte.SIZE) {
                FileDamage.flip(log, at, bit);
                assertEquals(
                        at < last ? Rest.DAMAGE_AND_RECORDS : Rest.DAMAGED_END,
                        RecordFile.read(log, _ -> true).rest(),
                        "octet " + at + ", bit " + bit);
                FileDamage.flip(log, at, bit);
            }
        }
    }

    @Test
    void noTornEndLooksLikeDamage() throws IOException {
        for (long at = ends.getLast(); at > 0; at -= isNearAHeader(at) ? 1 : 17) {
            FileDamage.setLength(log, at);
            Rest expected = ends.contains(at) ? Rest.NOTHING : Rest.TORN_END;
            assertEquals(expected, RecordFile.read(log, _ -> true).rest(), "cut at " + at);
        }
    }

    private boolean isNearAHeader(long at) {
        return Math.floorMod(at + 20, BLOCK) < 40
                || ends.stream().anyMatch(end -> Math.abs(at - end) < 20);
    }

    @Test
    void damageBeforeReadableRecordsStopsTheStartUntilTheLossIsAccepted() throws IOException {
        FileDamage.flipIn(log, "entry 8");
        byte[] damaged = Files.readAllBytes(log);

        assertRefused(log, "all later mail and changes of all accounts are lost");
        assertRefused(log, "culver recover --accept-loss");
        assertTrue(EmbeddedStore.damage(store).orElseThrow().contains(log.toString()));
        assertArrayEquals(damaged, Files.readAllBytes(log));

        EmbeddedStore.acceptLoss(store);
        assertOpensWith(7, true);
        assertArrayEquals(
                damaged, Files.readAllBytes(FileDamage.last(store.resolve("damaged"), ".*")));
    }

    @Test
    void nothingIsLostIfTheSoundFileIsPutBack() throws IOException {
        FileDamage.flipIn(log, "entry 8");
        assertRefused(log, "damaged");
        FileDamage.flipIn(log, "dntry 8");
        assertEquals(Optional.empty(), EmbeddedStore.damage(store));
        assertOpensWith(ENTRIES, false);
    }

    /** RocksDB skips zeros, and what follows them in their block, in all its modes of recovery. */
    @Test
    void aSectorOfZerosBeforeReadableRecordsStopsTheStart() throws IOException {
        byte[] octets = Files.readAllBytes(log);
        int from = Math.toIntExact(ends.get(ends.size() - 3));
        System.arraycopy(new byte[20], 0, octets, from, 20);
        Files.write(log, octets);
        assertRefused(log, "with readable changes behind");
    }

    /** A crash during a flush leaves two logs. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMissingRecordStopsTheStart(boolean isBetweenLogs) throws IOException {
        byte[] octets = Files.readAllBytes(log);
        int first = Math.toIntExact(ends.get(0));
        int second = Math.toIntExact(ends.get(1));
        byte[] third = Arrays.copyOfRange(octets, second, second + first);
        FileDamage.setLength(log, first);
        if (isBetweenLogs) {
            Files.write(log.resolveSibling("000999.log"), third);
        } else {
            Files.write(log, third, StandardOpenOption.APPEND);
        }

        assertRefused(log, "with readable changes behind");
        EmbeddedStore.acceptLoss(store);
        assertOpensWith(IN_TABLES + 1, true);
    }

    @Test
    void aMissingBlockStopsTheStartAlthoughAllChecksumsAreRight() throws IOException {
        byte[] octets = Files.readAllBytes(log);
        System.arraycopy(octets, 2 * BLOCK, octets, BLOCK, octets.length - 2 * BLOCK);
        Files.write(log, octets);
        FileDamage.setLength(log, octets.length - BLOCK);
        assertEquals(Rest.NOTHING, RecordFile.read(log, _ -> true).rest());

        assertRefused(log.resolveSibling(""), "has a malformed record");
        assertEquals(octets.length - BLOCK, Files.size(log));
    }

    /** A power cut may have left the file SYNCED behind, and earlier versions have none. */
    @Test
    void aDamagedLastRecordCountsAsAcknowledged() throws IOException {
        FileDamage.flipIn(log, "entry 10");
        Files.delete(store.resolve("SYNCED"));
        assertOpensWith(ENTRIES - 1, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 30})
    void aMissingEndThatWasAcknowledgedIsALoss(int octetsLeft) throws IOException {
        FileDamage.setLength(log, ends.get(ends.size() - 2) + octetsLeft);
        assertOpensWith(ENTRIES - 1, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"part of a record", "zeros", "noise"})
    void aTornEndIsNoLoss(String end) throws IOException {
        byte[] octets = new byte[end.equals("zeros") ? 2 * BLOCK : 40];
        switch (end) {
            case "noise" -> new SplittableRandom(1).nextBytes(octets);
            case "zeros" -> {}
            default -> System.arraycopy(Files.readAllBytes(log), 0, octets, 0, octets.length);
        }
        Files.write(log, octets, StandardOpenOption.APPEND);
        assertOpensWith(ENTRIES, false);
    }

    @Test
    void aDeletedLogStopsTheStart() throws IOException {
        Files.delete(log);
        assertRefused(log.resolveSibling(""), "the write-ahead log (a file NUMBER.log) is missing");
        EmbeddedStore.acceptLoss(store);
        assertOpensWith(IN_TABLES, true);
    }

    @Test
    void aManifestWithoutItsEndStopsTheStartAndNoTableIsDeleted() throws IOException {
        EmbeddedStore.open(EmbeddedConfig.in(store)).close();
        Path running = store;
        long before;
        try (Store open = EmbeddedStore.open(EmbeddedConfig.in(running))) {
            append(open, 11);
            before = Files.size(FileDamage.last(running, "MANIFEST.*"));
            open.backup().writeTo(folder.resolve("backup")); // moves the entry into a table
            append(open, 12);
            store = FileDamage.copy(running, folder.resolve("killed"));
        }
        Path manifest = FileDamage.last(store, "MANIFEST.*");
        FileDamage.setLength(manifest, before);
        List<Path> files = FileDamage.filesIn(store);

        assertRefused(manifest, "restore a backup");
        assertEquals(files, FileDamage.filesIn(store));
    }

    @Test
    void aMissingCurrentFileDoesNotMakeAnEmptyStore() throws IOException {
        Files.delete(log.resolveSibling("CURRENT"));
        Files.delete(log);
        assertRefused(log.resolveSibling("CURRENT"), "is missing");
    }

    /** RocksDB gives such a change a number that no table knows. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChangeOfNothingBeforeAFlushIsNoLoss(boolean isOfEarlierVersion) throws Exception {
        Path running = store;
        if (isOfEarlierVersion) {
            deleteNothingAsEarlierVersions();
        }
        try (Store open = EmbeddedStore.open(EmbeddedConfig.in(running))) {
            if (!isOfEarlierVersion) {
                var checkpoint = new Checkpoint(new ModSeq(1), new ObjectId(new UUID(3, 3)));
                open.accountLog().install(ACCOUNT, Optional.empty(), checkpoint, ModSeq.ZERO);
                open.backup().writeTo(folder.resolve("backup")); // flushes
            }
            store = FileDamage.copy(running, folder.resolve("killed at once"));
            assertOpensWith(ENTRIES, false);
            append(open, ENTRIES + 1);
            store = FileDamage.copy(running, folder.resolve("killed later"));
            assertOpensWith(ENTRIES + 1, false);
        }
    }

    private void deleteNothingAsEarlierVersions() throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        String files = DataDirectory.database(store).toString();
        try (var tuning = new RocksOptions(EmbeddedConfig.in(store));
                var rocks = RocksDB.open(tuning.database(), files, tuning.families(), handles)) {
            rocks.deleteRange(new byte[] {9}, new byte[] {9});
            handles.forEach(ColumnFamilyHandle::close);
        }
    }

    @Test
    void anOrderlyStopLeavesNothingInTheLog() throws IOException {
        List<WriteAheadLog> logs = WriteAheadLog.readAll(folder.resolve("running/rocksdb"));
        assertFalse(logs.isEmpty());
        assertTrue(logs.stream().noneMatch(WriteAheadLog::hasRecords));
    }

    private void assertRefused(Path file, String text) {
        var refusal =
                assertThrows(
                        UnusableStoreException.class,
                        () -> EmbeddedStore.open(EmbeddedConfig.in(store)));
        String message = String.valueOf(refusal.getMessage());
        assertTrue(message.contains(file.toString()) && message.contains(text), message);
    }

    /** A loss is remembered until it is dealt with, and no longer. */
    private void assertOpensWith(int entries, boolean isLoss) {
        for (int start = 1; start <= 3; start++) {
            try (Store open = EmbeddedStore.open(EmbeddedConfig.in(store))) {
                assertEquals(entries, open.accountLog().head(ACCOUNT).orElseThrow().seq().value());
                assertEquals(isLoss && start < 3, open.lostChanges().exist());
                if (isLoss && start == 2) {
                    open.lostChanges().forget();
                }
            }
        }
    }

    private static void append(Store store, int number) {
        String text = "entry " + number + ".".repeat(number == LARGE ? 2 * BLOCK : 100);
        Octets entry = Octets.wrap(text.getBytes(StandardCharsets.US_ASCII));
        Head head = store.accountLog().head(ACCOUNT).orElseThrow();
        var commit = new Commit(new CommitId(new UUID(2, number)), List.of(entry));
        assertTrue(
                store.accountLog().append(ACCOUNT, head, commit) instanceof AppendOutcome.Appended);
    }
}
