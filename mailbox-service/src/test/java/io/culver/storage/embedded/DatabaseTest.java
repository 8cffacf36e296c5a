package io.culver.storage.embedded;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.ingest.ChunkFormat;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.embedded.EmbeddedStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class DatabaseTest {
    private static final byte[] KEY = {9};
    private static final byte[] AFTER = {10};
    private static final int MESSAGES = 2_000;

    /** On a quiet server, RocksDB itself would keep the room for weeks. */
    @Test
    void deletedMailFreesTheDisk(@TempDir Path directory) {
        var config =
                new EmbeddedConfig(
                        directory,
                        DataSize.ofMebibytes(8),
                        DataSize.ofMebibytes(2),
                        Duration.ofDays(7));
        var random = new SplittableRandom(1);
        byte[] octets = new byte[16 * 1024];
        try (Store store = EmbeddedStore.open(config)) {
            for (int i = 0; i < MESSAGES; i++) {
                random.nextBytes(octets);
                store.blobs().putUnencrypted(new BlobId(new UUID(i, i)), 0, Octets.copyOf(octets));
            }
            long before = (long) MESSAGES * octets.length;
            for (int i = 0; i < MESSAGES * 4 / 5; i++) {
                store.blobs().delete(new BlobId(new UUID(i, i)), 1);
            }
            eventually(() -> blobFiles(directory) < before / 2);
        }
    }

    private static long blobFiles(Path directory) throws IOException {
        long octets = 0;
        try (Stream<Path> files = Files.list(directory.resolve("rocksdb"))) {
            for (Path file : files.filter(it -> it.toString().endsWith(".blob")).toList()) {
                octets += file.toFile().length(); // 0 if it was deleted just now
            }
        }
        return octets;
    }

    /**
     * While RocksDB waits for the disk, a virtual thread would hold its carrier. There are as many
     * of these as processors, so a few waiting sessions would stop all others.
     */
    @Test
    void readsTheDiskOnPlatformThreads(@TempDir Path directory) throws Exception {
        List<Boolean> areVirtual = new CopyOnWriteArrayList<>();
        try (Database database = open(directory)) {
            database.write(batch -> batch.put(ColumnFamily.DEFAULT, KEY, KEY));
            Thread.startVirtualThread(() ->
                            database.scan(
                                    ColumnFamily.DEFAULT,
                                    KEY,
                                    AFTER,
                                    1,
                                    (key, _) -> areVirtual.add(Thread.currentThread().isVirtual())))
                    .join();
        }
        assertEquals(List.of(false), areVirtual);
    }

    /** The range has rows in memory, in a cached block and on the disk. None may be left out. */
    @Test
    void readsFewRowsOnTheCallersThreadOnceAllAreCached(@TempDir Path directory) throws Exception {
        try (Database database = open(directory)) {
            for (byte i = 1; i < 20; i++) {
                database.putUnsynced(ColumnFamily.DEFAULT, new byte[] {9, i}, filled(1_000, i));
            }
        }
        compact(EmbeddedConfig.in(directory), DataDirectory.database(directory));
        Thread caller = Thread.currentThread();
        try (Database database = open(directory)) {
            database.write(batch -> batch.put(ColumnFamily.DEFAULT, KEY, KEY));
            assertTrue(database.get(ColumnFamily.DEFAULT, new byte[] {9, 1}).isPresent());
            for (boolean isCached : List.of(false, true)) {
                assertEquals(
                        Collections.nCopies(20, isCached),
                        database.scanFew(
                                ColumnFamily.DEFAULT,
                                KEY,
                                AFTER,
                                (_, _) -> caller.equals(Thread.currentThread())));
            }
        }
    }

    /** Small values are in the tables, large ones in files of their own. */
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 100_000})
    void findsValuesWhereverTheyAre(int size, @TempDir Path directory) throws Exception {
        byte[] old = filled(size, 1);
        byte[] value = filled(size, 2);
        var config = EmbeddedConfig.in(directory);
        try (Database database = open(directory)) {
            database.write(batch -> batch.put(ColumnFamily.CHUNK, KEY, old));
            database.putUnsynced(ColumnFamily.CHUNK, KEY, value);
            assertFound(value, database);
        }
        compact(
                config,
                DataDirectory.database(
                        directory)); // the index of such a table is not in memory at first
        try (Database database = open(directory)) {
            assertFound(value, database); // on the disk
            assertFound(value, database); // maybe cached
            database.writeUnsynced(batch -> batch.delete(ColumnFamily.CHUNK, KEY));
            assertEquals(Optional.empty(), database.get(ColumnFamily.CHUNK, KEY));
        }
    }

    private static Path writeLargeChunk(Path directory, BlobId blob, Octets chunk)
            throws IOException {
        try (Store store = EmbeddedStore.open(EmbeddedConfig.in(directory))) {
            store.blobs().putUnencrypted(blob, 0, chunk);
        }
        return DataDirectory.numbered(DataDirectory.database(directory), ".*blob").getFirst();
    }

    /** Only once RocksDB has checked and cached the blocks that lead to it. */
    @Test
    void readsALargeValueUnchecked(@TempDir Path directory) throws IOException {
        var blob = new BlobId(new UUID(1, 2));
        var _ = writeLargeChunk(directory, blob, Octets.wrap(filled(100_000, 1)));
        byte[] key = RowKeys.of(blob.value(), 0);

        try (Database database = open(directory)) {
            assertEquals(Optional.empty(), database.getUnchecked(ColumnFamily.CHUNK, key));
            assertTrue(database.get(ColumnFamily.CHUNK, key).isPresent());
            assertArrayEquals(
                    filled(100_000, 1),
                    database.getUnchecked(ColumnFamily.CHUNK, key).orElseThrow());
        }
    }

    /** Only RocksDB's own check leads to the name of the file. */
    @Test
    void aChunkWithAWrongChecksumIsReadAgainWithRocksDbs(@TempDir Path directory)
            throws IOException {
        var blob = new BlobId(new UUID(1, 2));
        Octets chunk = ChunkFormat.encodePlain(blob, 0, filled(100_000, 1), 100_000);
        Path file = writeLargeChunk(directory, blob, chunk);

        try (Store store = EmbeddedStore.open(EmbeddedConfig.in(directory));
                var octets = new RandomAccessFile(file.toFile(), "rw")) {
            assertEquals(chunk, store.blobs().getUnencrypted(blob, 0));
            octets.seek(50_000);
            octets.write(2);

            assertEquals(
                    MailError.CORRUPTION,
                    assertThrows(MailException.class, () -> store.blobs().getUnencrypted(blob, 0))
                            .error());
            var message = Map.of(new EmailId(1), new Blob(blob, new DataSize(chunk.size())));
            assertEquals(
                    Map.of(), store.blobs().beginnings(new AccountId(UUID.randomUUID()), message));
        }
    }

    /** Each read waits until all have begun, as on a slow disk. */
    @Test
    void atMostHalfOfTheCarriersWaitForTheDisk(@TempDir Path directory) {
        int processors = Runtime.getRuntime().availableProcessors();
        int sessions = processors / 2 + 4;
        var guard = new RocksGuard(new DamagedFiles(directory, List::of));
        List<Boolean> areVirtual = new CopyOnWriteArrayList<>();
        RocksGuard.Call<Boolean> read =
                () -> {
                    areVirtual.add(Thread.currentThread().isVirtual());
                    eventually(() -> areVirtual.size() == sessions);
                    return true;
                };

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < sessions; i++) {
                threads.execute(() -> guard.readBriefly(read));
            }
        }
        guard.close(() -> {});

        assertEquals(processors / 2, Collections.frequency(areVirtual, true));
    }

    private static Database open(Path directory) throws IOException {
        DataDirectory.prepare(directory);
        return Database.open(EmbeddedConfig.in(directory), LastSync.lock(directory).orElseThrow());
    }

    private static void compact(EmbeddedConfig config, Path directory) throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (var tuning = new RocksOptions(config);
                var rocks =
                        RocksDB.open(
                                tuning.database(),
                                directory.toString(),
                                tuning.families(),
                                handles)) {
            for (ColumnFamilyHandle handle : handles) {
                rocks.compactRange(handle);
                handle.close();
            }
        }
    }

    private static byte[] filled(int size, int octet) {
        byte[] octets = new byte[size];
        Arrays.fill(octets, (byte) octet);
        return octets;
    }

    private static void assertFound(byte[] value, Database database) {
        assertArrayEquals(value, database.get(ColumnFamily.CHUNK, KEY).orElseThrow());
        var several = database.getReadable(ColumnFamily.CHUNK, List.of(AFTER, KEY, AFTER));
        assertEquals(
                List.of(false, true, false), several.stream().map(Optional::isPresent).toList());
        assertArrayEquals(value, several.get(1).orElseThrow());
    }
}
