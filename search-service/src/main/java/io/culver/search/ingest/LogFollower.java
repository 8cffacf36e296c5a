package io.culver.search.ingest;

import io.culver.mime.text.MailText;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.UncheckedIo;
import io.culver.proto.log.LogFacts;
import io.culver.runtime.Waits;
import io.culver.runtime.memory.HeapShare;
import io.culver.search.extract.DocumentReader;
import io.culver.search.index.Cancellation;
import io.culver.search.index.CancelledException;
import io.culver.search.index.LuceneThreads;
import io.culver.search.index.OpenIndexes;
import io.culver.search.index.PreparedMail;
import io.culver.search.index.RecentMail;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.roaringbitmap.longlong.LongIterator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings indexes up to date with their accounts' logs. Each account has at most one run at a time,
 * which all callers share and which continues if they leave. A run that fails or is killed only
 * costs time: the next one resumes. Thread-safe.
 *
 * <p>A run reads the messages added since the index's last change from the feed, indexes them in
 * batches, and then records the change that it has reached.
 */
public final class LogFollower implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LogFollower.class);

    private final AccountFeed feed;
    private final OpenIndexes indexes;
    private final LuceneThreads threads;
    private final DocumentReader documents;
    private final AttachmentMetrics metrics;
    private final FollowListener listener;
    private final Cancellation cancellation = new Cancellation();

    private final FollowerThreads runs;
    private final Map<AccountId, CompletableFuture<ModSeq>> running = new ConcurrentHashMap<>();
    private final LongAdder messages = new LongAdder();

    /**
     * Creates a follower that indexes a feed's mail and, with {@code documents}, attached
     * documents.
     *
     * @param listener notified after each successful run
     */
    public LogFollower(
            AccountFeed feed,
            OpenIndexes indexes,
            LuceneThreads threads,
            DocumentReader documents,
            AttachmentMetrics metrics,
            FollowListener listener) {
        this.listener = listener;
        this.feed = feed;
        this.indexes = indexes;
        this.threads = threads;
        this.documents = documents;
        this.metrics = metrics;
        int longRuns =
                HeapShare.LONG_INDEXING.fitting(
                        SearchLimits.LONG_RUN_HEAP, SearchLimits.LONG_RUNS_AT_ONCE);
        this.runs = new FollowerThreads(SearchLimits.FOLLOWED_AT_ONCE, longRuns);
    }

    /**
     * Waits until the account's index contains a change. The account is indexed before those that
     * no query waits for.
     *
     * @throws CancelledException if the caller cancels first
     * @throws MailException from the feed; UNAVAILABLE if the feed does not know the change, or
     *     while stopping
     */
    public void awaitIndexed(ModSeq seq, AccountId account, Cancellation caller) {
        // A run in progress may have read the log before the change; the next one cannot.
        for (int run = 0; run < 2; run++) {
            prioritize(account);
            if (!seq.isAfter(caller.await(start(account)))) {
                return;
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "Search index is behind");
    }

    private void prioritize(AccountId account) {
        try {
            runs.prioritize(account);
        } catch (RejectedExecutionException _) {
            throw stopping();
        }
    }

    /**
     * Starts a run for the account unless one is in progress. Its result is the last indexed
     * change.
     */
    public CompletableFuture<ModSeq> start(AccountId account) {
        return running.computeIfAbsent(account, this::submit);
    }

    /** As {@link #start}, but waits for the run, and throws its failure. */
    void follow(AccountId account) {
        new Cancellation().await(start(account));
    }

    /** The number of accounts whose long runs wait for others. */
    int waiting() {
        return runs.waiting();
    }

    /** The number of accounts whose runs wait or are in progress. */
    int unfinished() {
        return running.size();
    }

    /** The number of indexed messages since the start. */
    public long messages() {
        return messages.sum();
    }

    private CompletableFuture<ModSeq> submit(AccountId account) {
        var reached = new CompletableFuture<ModSeq>();
        try {
            runs.submit(account, LogFacts.current().during(() -> run(account, reached)));
        } catch (RejectedExecutionException _) {
            throw stopping();
        }
        return reached;
    }

    private static MailException stopping() {
        return new MailException(MailError.UNAVAILABLE, "Search is stopping");
    }

    /** Runs, and passes on the result or any failure to the callers that wait. */
    private void run(AccountId account, CompletableFuture<ModSeq> reached) {
        try {
            ModSeq seq = indexAndRebuild(account);
            running.remove(account); // first, so that a new request gets a new run
            reached.complete(seq);
        } catch (CancelledException _) {
            running.remove(account);
            reached.completeExceptionally(stopping()); // cancelled by close()
        } catch (Throwable e) { // including errors, such as of a truncated memory-mapped file
            running.remove(account);
            reached.completeExceptionally(
                    e instanceof IOException failure ? new UncheckedIOException(failure) : e);
        }
    }

    private ModSeq indexAndRebuild(AccountId account) throws IOException {
        for (int attempt = 0; attempt < SearchLimits.REBUILDS; attempt++) {
            Optional<ModSeq> reached = index(account);
            if (reached.isPresent()) {
                return reached.get();
            }
        }
        throw new MailException(MailError.UNAVAILABLE, "Search index is damaged repeatedly");
    }

    /**
     * Keeps the index leased during the whole run, so that the recorded change and the messages are
     * in the same index.
     *
     * @return absent if the index proved unusable and has to be rebuilt
     */
    private Optional<ModSeq> index(AccountId account) throws IOException {
        indexes.makeRoom(DataSize.ZERO);
        try (OpenIndexes.Lease lease = indexes.borrow(account)) {
            ModSeq reached;
            try {
                reached = addNewMail(account, lease);
            } catch (UncheckedIOException e) {
                lease.discardIfDamaged(Objects.requireNonNull(e.getCause()));
                if (!lease.isDiscarded()) {
                    throw e;
                }
                return Optional.empty();
            }
            return lease.isDiscarded() ? Optional.empty() : Optional.of(reached);
        }
    }

    private ModSeq addNewMail(AccountId account, OpenIndexes.Lease lease) {
        Optional<AccountFeed.AddedContents> read = readLog(lease, account);
        if (read.isEmpty()) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .log("Search index does not belong to the account's log; it is rebuilt");
            lease.discard();
            return ModSeq.ZERO;
        }
        lease.trust();
        AccountFeed.AddedContents added = read.get();
        long count = added.emails().getLongCardinality();
        add(added, account, lease);
        listener.followed(account, count);
        return added.upTo();
    }

    private void beginLongRun(AccountId account) {
        Waits.until(() -> runs.beginLong(account), CancelledException::new);
    }

    private void add(AccountFeed.AddedContents added, AccountId account, OpenIndexes.Lease lease) {
        lease.index().setNewest(added.newest());
        try (var pipeline = new IndexPipeline(account, lease)) {
            if (added.emails().getLongCardinality() > SearchLimits.SHORT_RUN_MESSAGES) {
                pipeline.becomeLong();
            }
            addAll(added, pipeline);
            if (added.isEverything()) {
                pipeline.submit(() -> lease.index().retain(added.emails()));
            }
            pipeline.submit(() -> lease.index().setIndexedSeq(added.upTo()));
            pipeline.await();
        }
    }

    /**
     * Reads the log after the index's last change. Discards the index if the account does not
     * exist.
     */
    private Optional<AccountFeed.AddedContents> readLog(
            OpenIndexes.Lease lease, AccountId account) {
        try {
            return feed.since(account, lease.index().indexedSeq(), lease.index().newest());
        } catch (MailException e) {
            if (e.error() == MailError.NO_SUCH_ACCOUNT) {
                lease.discard();
            }
            throw e;
        }
    }

    /** Stops early if the index was discarded, because a query found it damaged. */
    private static void addAll(AccountFeed.AddedContents added, IndexPipeline pipeline) {
        LongIterator emails = added.emails().getLongIterator();
        while (emails.hasNext() && !pipeline.isDiscarded()) {
            List<EmailId> next = new ArrayList<>();
            while (emails.hasNext() && next.size() < SearchLimits.BATCH_MESSAGES) {
                next.add(new EmailId(emails.next()));
            }
            pipeline.add(next);
        }
    }

    /** Cancels all runs. Callers fail with UNAVAILABLE. */
    @Override
    public void close() {
        cancellation.cancel();
        runs.close();
        running.values().forEach(run -> run.completeExceptionally(stopping()));
    }

    /**
     * Adds messages in a pipeline: while one batch is added, the next one is cut into terms and the
     * one after that is read. Unless a query waits, one thread does the first two, which leaves the
     * others to clients.
     */
    private final class IndexPipeline implements AutoCloseable {
        private final AccountId account;
        private final OpenIndexes.Lease lease;
        private final FeedReader contents;
        private CompletableFuture<?> adding = CompletableFuture.completedFuture(null);

        /** The batch before the last one. */
        private CompletableFuture<?> before = adding;

        private boolean isLong;

        IndexPipeline(AccountId account, OpenIndexes.Lease lease) {
            this.account = account;
            this.lease = lease;
            this.contents =
                    new FeedReader(
                            feed, account, new AttachmentReader(feed, account, documents, metrics));
        }

        void add(List<EmailId> emails) {
            RecentMail recent = lease.index().recent();
            List<Supplier<MailText>> read = new ArrayList<>();
            List<EmailId> unread = new ArrayList<>();
            // An interrupted run may have added some.
            for (EmailId email : missing(emails)) {
                recent.text(email)
                        .ifPresentOrElse(text -> read.add(() -> text), () -> unread.add(email));
            }
            if (!read.isEmpty()) {
                submit(read);
            }
            if (!unread.isEmpty()) {
                contents.read(unread, this::submitStored);
            }
        }

        /** Waits for the permit of a long run, unless this one has it. */
        void becomeLong() {
            if (!isLong) {
                beginLongRun(account);
                isLong = true;
            }
        }

        private boolean submitStored(List<FeedReader.StoredMail> batch) {
            List<Supplier<MailText>> held = new ArrayList<>();
            for (FeedReader.StoredMail mail : batch) {
                if (mail.isLong()) {
                    becomeLong();
                    var writer = new LongMail(indexes, lease.index(), this::submit);
                    writer.add(contents, mail, _ -> true).ifPresent(_ -> messages.increment());
                } else {
                    held.add(mail::text);
                }
            }
            submit(held);
            return true;
        }

        private List<EmailId> missing(List<EmailId> emails) {
            return UncheckedIo.get(() -> lease.index().missing(emails));
        }

        /**
         * Prepares a batch at once and adds it after the previous ones. Blocks while two are
         * pending, or one if no query waits.
         */
        private void submit(List<Supplier<MailText>> batch) {
            if (adding.isDone() || !runs.isUrgent(account)) {
                // The feed is slower than indexing, or nobody waits: one task does both.
                submit(() -> addAll(prepared(batch)));
                return;
            }
            cancellation.await(before);
            before = adding;
            CompletableFuture<List<PreparedMail>> prepared = threads.submit(() -> prepared(batch));
            adding =
                    adding.thenCombine(prepared, (_, mails) -> mails)
                            .thenCompose(mails -> threads.submit(() -> addAll(mails)));
        }

        private static List<PreparedMail> prepared(List<Supplier<MailText>> batch) {
            return batch.stream().map(text -> PreparedMail.of(text.get())).toList();
        }

        private boolean addAll(List<PreparedMail> mails) throws IOException {
            indexes.requireRoom();
            lease.index().add(mails);
            messages.add(mails.size());
            return true;
        }

        /** Runs a step after all previous ones. */
        void submit(LongMail.Step step) {
            await();
            adding =
                    threads.submit(() -> {
                        step.run();
                        return true;
                    });
        }

        boolean isDiscarded() {
            return lease.isDiscarded();
        }

        void await() {
            cancellation.await(adding);
        }

        /** Waits for pending steps, whether they succeed or fail. */
        @Override
        public void close() {
            var _ = adding.handle((_, _) -> true).join();
            if (isLong) {
                runs.endLong();
            }
        }
    }
}
