package io.culver.search.ingest;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.proto.log.LogFacts;
import io.culver.runtime.memory.HeapShare;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.AccountIndex;
import io.culver.search.index.Cancellation;
import io.culver.search.index.CancelledException;
import io.culver.search.index.OpenIndexes;
import io.culver.search.index.RecentMail;
import io.culver.search.index.SkippedDocuments;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.roaringbitmap.longlong.LongIterator;

/**
 * Reads the messages that an account's index lacks into {@link RecentMail}, so that a query need
 * not wait until they are indexed. Each account has at most one run at a time, which all callers
 * share and which continues if they leave. Thread-safe.
 */
public final class RecentReader implements AutoCloseable {
    private final AccountFeed feed;
    private final OpenIndexes indexes;
    private final LogFollower follower;
    private final DocumentReader documents;
    private final AttachmentMetrics metrics;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(LogFacts.threads());
    private final Semaphore permits;
    private final Map<AccountId, CompletableFuture<Optional<ModSeq>>> running =
            new ConcurrentHashMap<>();

    /**
     * Creates a reader.
     *
     * @param follower indexes accounts that have many recent messages
     */
    public RecentReader(
            AccountFeed feed,
            OpenIndexes indexes,
            LogFollower follower,
            DocumentReader documents,
            AttachmentMetrics metrics) {
        this.feed = feed;
        this.indexes = indexes;
        this.follower = follower;
        this.documents = documents;
        this.metrics = metrics;
        this.permits =
                new Semaphore(
                        HeapShare.RECENT_MAIL.fitting(
                                SearchLimits.RECENT_READ_HEAP, SearchLimits.RECENT_READ_AT_ONCE));
    }

    /**
     * Waits until the account's index and its recent messages together contain a change.
     *
     * @return false if they will not: there is no index, or it lacks too much
     * @throws CancelledException if the caller cancels first
     * @throws MailException UNAVAILABLE from the feed, or while stopping
     */
    public boolean awaitRead(ModSeq seq, AccountId account, Cancellation caller) {
        // A run in progress may have read the log before the change; the next one cannot.
        for (int run = 0; run < 2; run++) {
            Optional<ModSeq> reached = awaitRun(account, caller);
            if (reached.isEmpty() || !seq.isAfter(reached.get())) {
                return reached.isPresent();
            }
        }
        return false;
    }

    /** A caller that leaves cannot start the indexing that the run may find necessary. */
    private Optional<ModSeq> awaitRun(AccountId account, Cancellation caller) {
        CompletableFuture<Optional<ModSeq>> run = running.computeIfAbsent(account, this::submit);
        try {
            return caller.await(run);
        } catch (CancelledException left) {
            var _ =
                    run.thenAccept(reached -> {
                        if (reached.isEmpty()) {
                            var _ = follower.start(account);
                        }
                    });
            throw left;
        }
    }

    private CompletableFuture<Optional<ModSeq>> submit(AccountId account) {
        var reached = new CompletableFuture<Optional<ModSeq>>();
        try {
            threads.execute(() -> run(account, reached));
        } catch (RejectedExecutionException _) {
            throw new MailException(MailError.UNAVAILABLE, "Search is stopping");
        }
        return reached;
    }

    private void run(AccountId account, CompletableFuture<Optional<ModSeq>> reached) {
        try {
            Optional<ModSeq> seq = read(account);
            running.remove(account); // first, so that a new request gets a new run
            reached.complete(seq);
        } catch (Throwable e) { // including errors, such as of a truncated memory-mapped file
            running.remove(account);
            reached.completeExceptionally(
                    e instanceof IOException failure ? new UncheckedIOException(failure) : e);
        }
    }

    /** Absent if the index has to be created, rebuilt or brought up to date instead. */
    private Optional<ModSeq> read(AccountId account) throws IOException {
        permits.acquireUninterruptibly();
        try (OpenIndexes.Lease lease = indexes.tryBorrow(account).orElse(null)) {
            return lease == null ? Optional.empty() : read(account, lease);
        } catch (MailException e) {
            e.rethrowUnless(MailError.NO_SUCH_ACCOUNT);
            return Optional.empty();
        } finally {
            permits.release();
        }
    }

    private Optional<ModSeq> read(AccountId account, OpenIndexes.Lease lease) {
        AccountIndex index = lease.index();
        RecentMail before = index.recent();
        Optional<EntryId> known =
                Stream.of(before.newest(), index.newest())
                        .flatMap(Optional::stream)
                        .max(Comparator.comparing(EntryId::seq));
        Optional<AccountFeed.AddedContents> found = feed.since(account, index.indexedSeq(), known);
        if (found.isEmpty() || found.get().isEverything()) {
            return Optional.empty();
        }
        lease.trust();
        AccountFeed.AddedContents added = found.get();
        if (added.emails().getLongCardinality() > SearchLimits.RECENT_MESSAGES) {
            return Optional.empty();
        }
        List<EmailId> kept = new ArrayList<>();
        List<EmailId> missing = new ArrayList<>();
        for (LongIterator all = added.emails().getLongIterator(); all.hasNext(); ) {
            var email = new EmailId(all.next());
            (before.text(email).isPresent() ? kept : missing).add(email);
        }
        var attachments = new AttachmentReader(feed, account, documents, metrics);
        var texts = RecentTexts.read(new FeedReader(feed, account, attachments), missing);
        List<MailText> read = texts.all();
        RecentMail recent = before.next(added.upTo(), added.newest(), kept, read);
        if (texts.needIndex() || recent.chars() > SearchLimits.RECENT_CHARS) {
            return Optional.empty();
        }
        index.setRecent(recent);
        // Before queries have to wait for it; and only indexed messages are ever read again.
        // Recent texts are lost when the index closes, and documents take long to parse.
        if (isLarge(added, recent)
                || attachments.hasParsed()
                || read.stream().anyMatch(it -> SkippedDocuments.isPassing(it.skipped()))) {
            var _ = follower.start(account);
        }
        return Optional.of(added.upTo());
    }

    private static boolean isLarge(AccountFeed.AddedContents added, RecentMail recent) {
        return added.emails().getLongCardinality() > SearchLimits.RECENT_MESSAGES / 2
                || recent.chars() > SearchLimits.RECENT_CHARS / 2;
    }

    /** Interrupts all runs and waits for their end. Callers fail with UNAVAILABLE. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
