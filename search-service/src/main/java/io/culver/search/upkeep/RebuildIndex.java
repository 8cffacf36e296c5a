package io.culver.search.upkeep;

import io.culver.model.AccountId;
import io.culver.search.copy.CopyReader;
import io.culver.search.copy.CopyScheduler;
import io.culver.search.index.Cancellation;
import io.culver.search.index.OpenIndexes;
import io.culver.search.ingest.AccountFeed;
import io.culver.search.ingest.LogFollower;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Deletes an account's index and its copy, and builds the index again from the mail. */
public final class RebuildIndex {
    private final AccountFeed feed;
    private final OpenIndexes indexes;
    private final LogFollower follower;
    private final CopyReader copies;
    private final CopyScheduler scheduler;

    public RebuildIndex(
            AccountFeed feed,
            OpenIndexes indexes,
            LogFollower follower,
            CopyReader copies,
            CopyScheduler scheduler) {
        this.feed = feed;
        this.indexes = indexes;
        this.follower = follower;
        this.copies = copies;
        this.scheduler = scheduler;
    }

    /** Receives the number of indexed messages and of all messages. */
    public interface Progress {
        void indexed(long messages, long all);
    }

    /**
     * Rebuilds the index. Indexing continues if the caller leaves.
     *
     * @throws io.culver.model.MailException NO_SUCH_ACCOUNT or UNAVAILABLE
     */
    public void rebuild(AccountId account, Progress progress, Cancellation caller) {
        long all = feed.all(account).getLongCardinality();
        scheduler.cancel(account);
        copies.suspend(account); // an upload of the old index may still be running
        try {
            indexes.delete(account);
            caller.await(follower.start(account), () -> progress.indexed(messages(account), all));
        } finally {
            copies.resume(account);
        }
        progress.indexed(messages(account), all);
    }

    private long messages(AccountId account) {
        try {
            Optional<OpenIndexes.Lease> borrowed = indexes.tryBorrow(account);
            if (borrowed.isEmpty()) {
                return 0;
            }
            try (OpenIndexes.Lease lease = borrowed.get()) {
                return lease.index().messages();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
