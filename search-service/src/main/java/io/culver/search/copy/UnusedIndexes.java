package io.culver.search.copy;

import io.culver.model.AccountId;
import io.culver.model.IndexCopy;
import io.culver.model.ModSeq;
import io.culver.search.index.IndexFields;
import io.culver.search.index.OpenIndexes;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes indexes that were unused for days and have a copy. Most belong to accounts that moved to
 * other nodes: a node is not notified of such a move. An index that is newer than its copy stays,
 * because the difference would have to be indexed again.
 */
public final class UnusedIndexes {
    private static final Logger log = LoggerFactory.getLogger(UnusedIndexes.class);

    private final OpenIndexes indexes;
    private final CopyStore store;
    private final Clock clock;

    public UnusedIndexes(OpenIndexes indexes, CopyStore store, Clock clock) {
        this.indexes = indexes;
        this.store = store;
        this.clock = clock;
    }

    /**
     * Deletes the unused indexes. Blocks. If a check fails, the remaining indexes are left to the
     * next sweep.
     */
    public void sweep() {
        Instant since = clock.instant().minus(SearchLimits.UNUSED_INDEX);
        try {
            for (var unused : indexes.unused(since).entrySet()) {
                if (isCopied(unused.getKey(), unused.getValue())) {
                    indexes.deleteUnused(unused.getKey(), since);
                }
            }
        } catch (IOException | RuntimeException e) {
            log.atDebug()
                    .setCause(e)
                    .log(
                            "Unused search indexes could not be checked; the check is retried in an hour");
        }
    }

    private boolean isCopied(AccountId account, ModSeq indexed) {
        ModSeq copied =
                store.find(account)
                        .copy()
                        .filter(copy -> IndexFields.isReadable(copy.format()))
                        .map(IndexCopy::indexedSeq)
                        .orElse(ModSeq.ZERO);
        return !indexed.isAfter(copied);
    }
}
