package io.culver.search.upkeep;

import io.culver.file.PrivateFiles;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.Cancellation;
import io.culver.search.index.IndexComparison;
import io.culver.search.index.IndexSettings;
import io.culver.search.index.IndexSource;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.ingest.AccountFeed;
import io.culver.search.ingest.AttachmentMetrics;
import io.culver.search.ingest.LogFollower;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64NavigableMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds a fresh index of an account beside the existing one, and reports the differences. Verifies
 * one index at a time, because each needs as much disk space and time as a rebuild.
 */
public final class VerifyIndex implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(VerifyIndex.class);

    private final AccountFeed feed;
    private final OpenIndexes indexes;
    private final LogFollower follower;
    private final LuceneThreads lucene;
    private final DocumentReader documents;
    private final AttachmentMetrics metrics;
    private final Path scratch;
    private final Clock clock;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("verify-", 0).factory());

    /** Builds fresh indexes below {@code scratch}. */
    public VerifyIndex(
            AccountFeed feed,
            OpenIndexes indexes,
            LogFollower follower,
            LuceneThreads lucene,
            DocumentReader documents,
            AttachmentMetrics metrics,
            Path scratch,
            Clock clock) {
        this.feed = feed;
        this.indexes = indexes;
        this.follower = follower;
        this.lucene = lucene;
        this.documents = documents;
        this.metrics = metrics;
        this.scratch = scratch;
        this.clock = clock;
    }

    /** Receives progress and results. */
    public interface Listener {
        /**
         * Reports how many messages were read, and how many exist only in the index because they
         * were expunged.
         */
        void progress(long messages, long expunged);

        /** Reports one difference, in one line. */
        void difference(String what);
    }

    /**
     * Verifies the index. Stops if the caller leaves.
     *
     * @throws io.culver.model.MailException NO_SUCH_ACCOUNT or UNAVAILABLE
     */
    public void verify(AccountId account, Listener out, Cancellation caller) {
        CompletableFuture<Boolean> work =
                CompletableFuture.supplyAsync(
                        () -> {
                            compare(account, out, caller);
                            return true;
                        },
                        thread);
        caller.await(work);
    }

    private void compare(AccountId account, Listener out, Cancellation caller) {
        try {
            var settings = IndexSettings.of(PrivateFiles.createDirectories(scratch));
            try (var freshIndexes =
                            new OpenIndexes(settings, IndexSource.NONE, indexes.keys(), clock);
                    var freshFollower =
                            new LogFollower(
                                    feed, freshIndexes, lucene, documents, metrics, (_, _) -> {})) {

                caller.await(
                        freshFollower.start(account),
                        () -> out.progress(freshFollower.messages(), 0));
                caller.await(follower.start(account)); // so that both contain the same changes
                compare(account, freshIndexes, freshFollower.messages(), out);
                freshIndexes.delete(account);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            deleteLeftovers();
        }
    }

    /** Deletes the index that a crash or a failure has left, as nothing would purge it. */
    public void deleteLeftovers() {
        try {
            PrivateFiles.deleteDirectory(scratch);
        } catch (IOException | UncheckedIOException e) {
            log.atWarn().setCause(e).log("Index of a verification stays until the next start");
        }
    }

    private void compare(AccountId account, OpenIndexes freshIndexes, long messages, Listener out)
            throws IOException {
        long newest = newest(feed.all(account));
        try (OpenIndexes.Lease current = indexes.borrow(account);
                OpenIndexes.Lease fresh = freshIndexes.borrow(account)) {
            IndexComparison compared = IndexComparison.of(current.index(), fresh.index());
            report(compared.missing(), "missing in the index", out);
            report(compared.differing(), "differs between the index and the mail", out);
            Roaring64NavigableMap expunged = compared.surplus();
            var foreign = new Roaring64NavigableMap();
            expunged.forEach(email -> {
                if (email > newest) {
                    foreign.addLong(email);
                }
            });
            if (!foreign.isEmpty() && awaitsPurge(account)) {
                foreign.clear();
            }
            report(foreign, "in the index, but never was in the account", out);
            out.progress(messages, expunged.getLongCardinality() - foreign.getLongCardinality());
        }
    }

    /** Then the index may have swept mail, which the account no longer names. */
    private boolean awaitsPurge(AccountId account) throws IOException {
        ModSeq purged = indexes.lastCommit(account).map(it -> it.purged()).orElse(ModSeq.ZERO);
        return feed.losses(List.of(account)).getOrDefault(account, purged).isAfter(purged);
    }

    private static long newest(Roaring64NavigableMap emails) {
        return emails.isEmpty() ? 0 : emails.last();
    }

    private static void report(Roaring64NavigableMap emails, String what, Listener out) {
        LongIterator all = emails.getLongIterator();
        for (int reported = 0;
                all.hasNext() && reported < SearchLimits.REPORTED_DIFFERENCES;
                reported++) {
            out.difference("message " + all.next() + ": " + what);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
