package io.culver.search.purge;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.search.index.AccountIndex;
import io.culver.search.index.Cancellation;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.ingest.AccountFeed;
import io.culver.search.ingest.LogFollower;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/** Deletes swept messages from an index on this disk, and rewrites the segments that had them. */
public record IndexPurge(
        AccountFeed feed, OpenIndexes indexes, LogFollower follower, LuceneThreads threads) {
    /** Does nothing if the index is not here, or was purged of this loss. */
    void run(AccountId account, ModSeq lost, Cancellation stop) throws IOException {
        if (!isDue(account, lost)) {
            return;
        }
        if (indexes.isOpen(account)) {
            // A run or the recent mail may hold text from before the sweep, and add it afterwards.
            follower.awaitIndexed(lost, account, stop);
        }
        Optional<OpenIndexes.Lease> borrowed = indexes.tryBorrow(account);
        if (borrowed.isEmpty()) {
            indexes.evict(account); // the files of a first run that never ended
            return;
        }
        try (OpenIndexes.Lease lease = borrowed.get()) {
            if (deleteSwept(account, lease.index())) {
                merge(lease.index(), stop);
                change(() -> lease.index().setPurged(lost));
            } else {
                lease.discard();
            }
        }
    }

    boolean isDue(AccountId account, ModSeq lost) throws IOException {
        return lost.isAfter(ModSeq.ZERO)
                && indexes.lastCommit(account).filter(it -> lost.isAfter(it.purged())).isPresent();
    }

    /** False if the index does not belong to the account's log. */
    private boolean deleteSwept(AccountId account, AccountIndex index) {
        Roaring64NavigableMap indexed = call(index::emails); // first, so that new mail stays
        Roaring64NavigableMap kept = feed.kept(account);
        Optional<AccountFeed.AddedContents> log =
                feed.since(account, index.indexedSeq(), index.newest());
        if (log.isEmpty()) {
            return false;
        }
        // A backup from before this entry may have the swept mail, and must not use this index.
        log.get().newest().ifPresent(index::advanceNewest);
        List<EmailId> swept =
                indexed.stream().filter(it -> !kept.contains(it)).mapToObj(EmailId::new).toList();
        change(() -> index.delete(swept));
        return true;
    }

    /** Repeats the request, as a merge that was running before the deletion keeps the text. */
    private void merge(AccountIndex index, Cancellation stop) throws IOException {
        for (int pauses = 1; call(index::hasDeletions); pauses++) {
            if (pauses > SearchLimits.PURGE_PAUSES) {
                throw new MailException(MailError.UNAVAILABLE, "Merging takes too long");
            }
            indexes.requireRoom();
            change(index::mergeDeletions);
            long millis = pauses * SearchLimits.PURGE_PAUSE.toMillis();
            stop.await(
                    new CompletableFuture<Boolean>()
                            .completeOnTimeout(true, millis, TimeUnit.MILLISECONDS));
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private void change(Step step) {
        call(() -> {
            step.run();
            return true;
        });
    }

    /** Not on this thread, because an interrupt would close the index. */
    @CanIgnoreReturnValue
    private <T> T call(LuceneThreads.Work<T> work) {
        return threads.submit(work).join();
    }
}
