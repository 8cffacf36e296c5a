package io.culver.storage.embedded;

import io.culver.file.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * How much RocksDB writes at once. It writes new files before it deletes those that they replace,
 * so each step must fit into the reserve of the volume. From 20 GiB on, little differs from
 * RocksDB's defaults.
 *
 * @param table of what a flush writes; the sizes of files and levels are multiples
 * @param writeBuffers memory for all column families
 * @param compaction the most that one compaction reads; once the disk was full, RocksDB demands
 *     twice as much room
 * @param keepsLog whether the write-ahead log is too large to be flushed when the store is opened
 */
record FileSizes(long table, long writeBuffers, long compaction, boolean keepsLog) {
    /** RocksDB's default for write buffers and tables. */
    private static final long TABLE_MAX = 64L << 20;

    private static final long TABLE_MIN = 1L << 20;

    /** RocksDB's default. */
    private static final long COMPACTION_MAX = 25 * TABLE_MAX;

    /** Up to ten new tables are compacted with the four of the next level. */
    private static final int TABLES_IN_RESERVE = 16;

    static FileSizes of(EmbeddedConfig config) {
        try {
            return measure(config);
        } catch (IOException e) {
            throw DataDirectory.unusable(config.directory(), e);
        }
    }

    /** For a database that writes nothing. */
    static FileSizes forReading(EmbeddedConfig config) {
        return new FileSizes(TABLE_MAX, config.writeBuffers().octets(), COMPACTION_MAX, false);
    }

    private static FileSizes measure(EmbeddedConfig config) throws IOException {
        Path files = DataDirectory.database(config.directory());
        Volume volume = Volume.of(files);
        long table = Math.clamp(volume.reserve() / TABLES_IN_RESERVE, TABLE_MIN, TABLE_MAX);
        long buffers = config.writeBuffers().octets();
        long compaction =
                Math.clamp(
                        Math.max(volume.reserve(), volume.size() / DiskRoom.STORE_SHARE) / 4,
                        table,
                        COMPACTION_MAX);
        List<Path> logs = DataDirectory.numbered(files, "[0-9]+\\.log");
        long logged = 0;
        for (Path log : logs) {
            logged += Files.size(log);
        }
        if (logged < TABLE_MIN || volume.free() > logged + logged / 2) {
            return new FileSizes(
                    table,
                    table < TABLE_MAX ? Math.min(table, buffers) : buffers,
                    compaction,
                    false);
        }
        return new FileSizes(table, buffers + 2 * logged, compaction, true);
    }

    /** The buffer of one column family. A full one is flushed. */
    long writeBuffer() {
        return keepsLog ? writeBuffers : table;
    }

    boolean isSmall() {
        return table < TABLE_MAX;
    }

    /** Allocating ahead makes syncs faster, but takes tens of MiB. */
    boolean preallocates() {
        return !isSmall() && !keepsLog;
    }
}
