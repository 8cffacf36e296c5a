package io.culver.search.purge;

import io.culver.model.AccountId;
import io.culver.model.IndexCopy;
import io.culver.model.ModSeq;
import io.culver.search.copy.CopyReader;
import io.culver.search.copy.CopyScheduler;
import io.culver.search.copy.CopyStore;
import io.culver.search.index.Cancellation;
import io.culver.search.index.CommitStamp;
import io.culver.search.index.CopiedIndex;
import io.culver.search.index.OpenIndexes;
import java.io.IOException;
import java.util.Optional;
import org.apache.lucene.store.Directory;

/** Purges an index together with its copy. */
public record CopyPurge(
        IndexPurge local, CopyStore store, CopyReader reader, CopyScheduler scheduler) {
    /**
     * Purges the index on this disk, and begins to upload it.
     *
     * @param isOwn whether the account is routed to this node, which then also purges a copy whose
     *     index it lacks
     */
    void run(AccountId account, ModSeq lost, boolean isOwn, Cancellation stop) throws IOException {
        OpenIndexes indexes = local.indexes();
        CopyStore.Found found = store.find(account);
        ModSeq copied = found.copy().map(IndexCopy::indexedSeq).orElse(ModSeq.ZERO);
        if (indexes.lastCommit(account).filter(it -> copied.isAfter(it.indexedSeq())).isPresent()) {
            indexes.evict(account); // another node has served the account since
        }
        boolean isCopyDue = found.copy().filter(it -> lost.isAfter(it.purged())).isPresent();
        if (isOwn
                && isCopyDue
                && !indexes.isHere(account)
                && !settleInPlace(account, found, lost)) {
            indexes.borrow(account).close(); // downloads it
        }
        local.run(account, lost, stop);
        Optional<CommitStamp> purged = indexes.lastCommit(account);
        if (purged.filter(it -> isCopyDue || it.indexedSeq().isAfter(copied)).isPresent()) {
            scheduler.uploadSoon(account);
        }
    }

    /**
     * Saves the download if the copy is useless, or has none of the lost mail. Returns whether it
     * did. Changes only the version that was found.
     */
    private boolean settleInPlace(AccountId account, CopyStore.Found found, ModSeq lost)
            throws IOException {
        Optional<Directory> opened = reader.open(account);
        if (opened.isEmpty()) {
            store.drop(account, found.version());
            return true;
        }
        try (Directory files = opened.get();
                CopiedIndex index = CopiedIndex.open(files, account)) {
            if (local.feed().since(account, index.indexedSeq(), index.newest()).isEmpty()) {
                store.drop(account, found.version());
                return true;
            }
            if (index.hasOthersThan(local.feed().kept(account))) {
                return false;
            }
        }
        IndexCopy copy = found.copy().orElseThrow();
        var _ =
                store.install(
                        account,
                        found.version().orElseThrow(),
                        new IndexCopy(copy.format(), copy.indexedSeq(), copy.files(), lost));
        return true;
    }
}
