package io.culver.storage.embedded;

import io.culver.file.FileHandles;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksObject;

/**
 * RocksDB's options, with limits for memory, open files and logs. They hold native memory and must
 * outlive the database.
 */
final class RocksOptions implements AutoCloseable {
    /** Bounds the replay after a crash to a few seconds. */
    private static final long WAL_BYTES_MAX = 256L << 20;

    /** Octets after which the kernel is asked to start writing, so that a sync is short. */
    private static final long SYNC_STRIDE = 1L << 20;

    private static final long LOG_FILE_BYTES_MAX = 4L << 20;

    private static final int LOG_FILES_MAX = 4;

    private static final double BLOOM_BITS_PER_KEY = 10;

    /** Objects from this size on go to blob files, so that compaction moves only a reference. */
    private static final long OBJECT_BLOB_MIN = 4 << 10;

    /**
     * The same for chunks. Small ones stay in the tables, whose blocks are cached; blob files are
     * not. The kibibyte is for a chunk's header.
     */
    private static final long CHUNK_BLOB_MIN = Database.SMALL_CHUNK_OCTETS + (1 << 10);

    /** RocksDB's default. */
    private static final long BLOCK = 4 << 10;

    /**
     * For rows of some KiB that are read in ranges. Such blocks take as little room with LZ4 as
     * small ones with zstd, and half the time to read.
     */
    private static final long MAIL_BLOCK = 16 << 10;

    /**
     * New tables with mail that are compacted together, twice the default: each time rewrites a
     * level.
     */
    private static final int MAIL_FILES = 8;

    /**
     * The format of tables that the last release reads. RocksDB's default rises with its versions,
     * which would end the rollback unnoticed.
     */
    private static final int TABLE_FORMAT = 7;

    /** On a small volume. */
    private static final int NEW_TABLES_MAX = 10;

    private final FileSizes sizes;
    private final Deque<RocksObject> owned = new ArrayDeque<>();
    private final Cache cache;
    private final DBOptions options;

    RocksOptions(EmbeddedConfig config) {
        this(config, FileSizes.of(config));
    }

    RocksOptions(EmbeddedConfig config, FileSizes sizes) {
        this.sizes = sizes;
        RocksDB.loadLibrary();
        cache = own(new LRUCache(config.blockCache().octets()));
        options =
                own(new DBOptions())
                        .setCreateIfMissing(true)
                        .setCreateMissingColumnFamilies(true)
                        // Tables of one moment, so that any beginning of the log fits to them.
                        .setAtomicFlush(true)
                        .setMaxOpenFiles(FileHandles.OF_THIS_PROCESS.store())
                        .setMaxTotalWalSize(
                                Math.max(
                                        WAL_BYTES_MAX, sizes.keepsLog() ? sizes.writeBuffers() : 0))
                        .setAvoidFlushDuringRecovery(sizes.keepsLog())
                        .setAllowFAllocate(sizes.preallocates())
                        .setWalBytesPerSync(SYNC_STRIDE)
                        .setBytesPerSync(SYNC_STRIDE)
                        // Not counted in the cache, which new mail would otherwise empty.
                        .setDbWriteBufferSize(sizes.writeBuffers())
                        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                        .setMaxLogFileSize(LOG_FILE_BYTES_MAX)
                        .setKeepLogFileNum(LOG_FILES_MAX);
    }

    FileSizes sizes() {
        return sizes;
    }

    DBOptions database() {
        return options;
    }

    /** The column families in the order of {@link ColumnFamily}. */
    List<ColumnFamilyDescriptor> families() {
        List<ColumnFamilyDescriptor> families = new ArrayList<>();
        for (ColumnFamily family : ColumnFamily.values()) {
            families.add(new ColumnFamilyDescriptor(family.storedName(), bounded(options(family))));
        }
        return families;
    }

    /**
     * All new tables are compacted at once, so writers must wait before they exceed the reserve.
     */
    private ColumnFamilyOptions bounded(ColumnFamilyOptions options) {
        return sizes.isSmall()
                ? options.setLevel0FileNumCompactionTrigger(NEW_TABLES_MAX / 2 - 1)
                        .setLevel0SlowdownWritesTrigger(NEW_TABLES_MAX - 1)
                        .setLevel0StopWritesTrigger(NEW_TABLES_MAX)
                : options;
    }

    private ColumnFamilyOptions options(ColumnFamily family) {
        return switch (family) {
            case DEFAULT, LOG, DIRECTORY, INDEX -> options(BLOCK);
            case META -> options(MAIL_BLOCK).setLevel0FileNumCompactionTrigger(MAIL_FILES);
            case OBJECT ->
                    inBlobFiles(options(BLOCK), OBJECT_BLOB_MIN)
                            .setBlobCompressionType(CompressionType.LZ4_COMPRESSION);
            // Large chunks are compressed already.
            case CHUNK ->
                    inBlobFiles(options(MAIL_BLOCK), CHUNK_BLOB_MIN)
                            .setLevel0FileNumCompactionTrigger(MAIL_FILES)
                            .setBlobCompressionType(CompressionType.NO_COMPRESSION);
        };
    }

    private ColumnFamilyOptions options(long block) {
        var table =
                new BlockBasedTableConfig()
                        .setFormatVersion(TABLE_FORMAT)
                        .setBlockSize(block)
                        .setBlockCache(cache)
                        .setCacheIndexAndFilterBlocks(true)
                        .setPinL0FilterAndIndexBlocksInCache(true)
                        .setFilterPolicy(own(new BloomFilter(BLOOM_BITS_PER_KEY)));
        return own(new ColumnFamilyOptions())
                .setTableFormatConfig(table)
                .setWriteBufferSize(sizes.writeBuffer())
                .setTargetFileSizeBase(sizes.table())
                .setMaxBytesForLevelBase(4 * sizes.table())
                .setMaxCompactionBytes(sizes.compaction())
                .setCompressionType(CompressionType.LZ4_COMPRESSION);
    }

    private ColumnFamilyOptions inBlobFiles(ColumnFamilyOptions options, long octetsMin) {
        return options.setEnableBlobFiles(true)
                .setMinBlobSize(octetsMin)
                .setBlobFileSize(2 * sizes.table()); // DeletedValues collects garbage
    }

    private <T extends RocksObject> T own(T object) {
        owned.push(object);
        return object;
    }

    @Override
    public void close() {
        owned.forEach(RocksObject::close);
    }
}
