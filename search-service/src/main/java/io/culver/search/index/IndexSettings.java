package io.culver.search.index;

import io.culver.file.Volume;
import io.culver.model.DataSize;
import io.culver.runtime.memory.HeapShare;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of {@link OpenIndexes}.
 *
 * @param root the directory with a subdirectory for each account
 * @param openMax the number of open indexes above which unused ones are closed; a large one counts
 *     as several
 * @param idleAfter the time after which an unused index is closed
 * @param commitEvery the number of changes after which an index is committed, if the regular commit
 *     does not come first
 * @param ramBuffer the heap that added messages of one index may take before they are flushed
 * @param heap the heap of open indexes above which unused ones are closed
 * @param evicts whether indexes are deleted when the disk is nearly full
 */
public record IndexSettings(
        Path root,
        int openMax,
        Duration idleAfter,
        int commitEvery,
        DataSize ramBuffer,
        DataSize heap,
        boolean evicts) {
    /**
     * The default for {@code openMax}. Each index takes up to a few MiB of heap, and about twelve
     * file handles for each segment.
     */
    public static final int OPEN_MAX = 128;

    /** The defaults. A heap that is too small for one long run has a smaller buffer instead. */
    public static IndexSettings of(Path root) {
        return new IndexSettings(
                root,
                OPEN_MAX,
                Duration.ofMinutes(5),
                20_000,
                new DataSize(Math.min(32L << 20, 2 * HeapShare.LONG_INDEXING.size().octets())),
                HeapShare.OPEN_INDEXES.size(),
                false);
    }

    public IndexSettings withOpenMax(int openMax) {
        return new IndexSettings(root, openMax, idleAfter, commitEvery, ramBuffer, heap, evicts);
    }

    public IndexSettings withEviction() {
        return new IndexSettings(root, openMax, idleAfter, commitEvery, ramBuffer, heap, true);
    }

    /**
     * The octets by which indexes may grow beside a store. A node that evicts makes room instead.
     */
    long room() {
        return evicts ? Long.MAX_VALUE : Volume.of(root).roomBesideStore();
    }
}
