package io.culver.search.ingest;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.Parallel;
import io.culver.search.index.Cancellation;
import io.culver.search.index.CancelledException;
import io.culver.search.index.OpenIndexes;
import io.culver.search.index.SkippedDocuments;
import io.culver.search.limits.SearchLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.apache.lucene.store.AlreadyClosedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes outdated messages again, in the background: those that an earlier version decoded, and
 * those that could not be read completely. Searches use the old entry of a message until the new
 * one replaces it. Accounts take turns. The index itself records what is left, so that a restart or
 * another node resumes. Thread-safe.
 */
public final class IndexRenewal implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(IndexRenewal.class);

    private final OpenIndexes indexes;
    private final Function<AccountId, RenewalPass> passes;
    private final FollowListener listener;
    private final ScheduledExecutorService timer;
    private final Backoff backoff;
    private final RenewalBudget budget;
    private final ExecutorService threads =
            Executors.newFixedThreadPool(
                    SearchLimits.RENEWED_AT_ONCE,
                    Thread.ofPlatform().daemon().name("renew-", 0).factory());
    private final Map<AccountId, Renewal> renewals = new ConcurrentHashMap<>();

    private final Map<AccountId, CompletableFuture<Boolean>> reviews = new ConcurrentHashMap<>();

    /** The renewals that are in their first pass. */
    private final AtomicInteger unpassed = new AtomicInteger();

    /**
     * @param passes begins a pass over an account's outdated messages
     * @param listener notified after each pass that changed the index
     */
    public IndexRenewal(
            OpenIndexes indexes,
            Function<AccountId, RenewalPass> passes,
            FollowListener listener,
            ScheduledExecutorService timer,
            RandomGenerator random,
            RenewalBudget budget) {
        this.budget = budget;
        this.indexes = indexes;
        this.passes = passes;
        this.listener = listener;
        this.timer = timer;
        this.backoff =
                new Backoff(
                        SearchLimits.RENEWAL_RETRY_FIRST, SearchLimits.RENEWAL_RETRY_MAX, random);
    }

    /**
     * Renews an account's index if it is open and has outdated messages.
     *
     * @return completes when the first pass has ended
     */
    public CompletableFuture<Boolean> start(AccountId account) {
        return renewal(account)
                .map(it -> it.passed)
                .orElse(CompletableFuture.completedFuture(true));
    }

    /**
     * As {@link #start}, and waits for a few seconds: most accounts need no more. Once these have
     * passed for one caller, returns at once to all; likewise if the caller cancels, or if other
     * accounts are ahead in the queue.
     *
     * @return whether the renewal has ended
     */
    public boolean awaitBriefly(AccountId account, Cancellation caller) {
        Optional<Renewal> renewal = renewal(account);
        if (renewal.isEmpty() || !indexes.isOutdated(account)) {
            return true;
        }
        try {
            return unpassed.get() <= SearchLimits.RENEWED_AT_ONCE
                    && caller.await(renewal.get().awaited());
        } catch (CancelledException _) {
            return false; // the search reports it
        }
    }

    /**
     * Waits until an account's open index has no message that an earlier version has cut, or an
     * attempt at that has failed. An account without such mail waits for no other one. If documents
     * wait for a worker, it waits for the pass that runs, or begins one at once.
     *
     * @throws CancelledException if the caller cancels first
     * @throws MailException from the feed
     */
    public void awaitText(AccountId account, Cancellation caller) {
        Optional<Renewal> pending = renewal(account);
        if (pending.isPresent() && awaitsWorker(account)) {
            CompletableFuture<Boolean> next = pending.get().passEnd.get();
            pending.get().resume();
            caller.await(next);
        }
        if (!indexes.mayMissText(account)) {
            return;
        }
        caller.await(reviews.computeIfAbsent(account, this::review));
        Optional<Renewal> renewal = renewal(account);
        while (renewal.isPresent() && !renewal.get().passed.isDone()) {
            CompletableFuture<Boolean> step = renewal.get().step.get();
            if (!indexes.mayMissText(account)) {
                return;
            }
            caller.await(CompletableFuture.anyOf(step, renewal.get().passed));
        }
    }

    private boolean awaitsWorker(AccountId account) {
        try (OpenIndexes.Lease lease = indexes.tryBorrow(account).orElse(null)) {
            return lease != null
                    && !lease.index().readSearched(SkippedDocuments::awaitingWorker).isEmpty();
        } catch (IOException | AlreadyClosedException _) {
            return false; // the search meets the same failure, and handles it
        }
    }

    /** Continues if its callers leave. */
    private CompletableFuture<Boolean> review(AccountId account) {
        var done = new CompletableFuture<Boolean>();
        Thread.startVirtualThread(() -> {
            try {
                passes.apply(account).review();
                var _ = start(account);
                reviews.remove(account); // first, so that a new request gets a new review
                done.complete(true);
            } catch (IOException | RuntimeException | Error e) {
                reviews.remove(account);
                done.completeExceptionally(
                        e instanceof IOException failure ? new UncheckedIOException(failure) : e);
            }
        });
        return done;
    }

    private Optional<Renewal> renewal(AccountId account) {
        Renewal known = renewals.get(account);
        if (known != null
                || renewals.size() >= SearchLimits.DUE_ACCOUNTS
                || !indexes.isOutdated(account)) {
            return Optional.ofNullable(known);
        }
        var renewal = new Renewal(account);
        known = renewals.putIfAbsent(account, renewal);
        if (known == null) {
            unpassed.incrementAndGet();
            var _ = renewal.passed.thenRun(unpassed::decrementAndGet);
            renewal.submit();
        }
        return Optional.of(known == null ? renewal : known);
    }

    /** Interrupts all passes and waits for their end. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
        renewals.values().forEach(Renewal::end);
    }

    /** The passes over one account. Its steps run one after the other. */
    private final class Renewal {
        private final AccountId account;
        private final CompletableFuture<Boolean> passed = new CompletableFuture<>();

        /** Completes when searches no longer wait. */
        private final CompletableFuture<Boolean> awaited = passed.copy();

        /** Completes when the next step has ended. */
        private final AtomicReference<CompletableFuture<Boolean>> step =
                new AtomicReference<>(new CompletableFuture<>());

        /** Completes when the current or next pass has ended. */
        private final AtomicReference<CompletableFuture<Boolean>> passEnd =
                new AtomicReference<>(new CompletableFuture<>());

        /** Whether it waits for its next pass. */
        private final AtomicBoolean isResting = new AtomicBoolean();

        private final AtomicBoolean isAwaited = new AtomicBoolean();
        private RenewalPass pass;
        private int failures;

        Renewal(AccountId account) {
            this.account = account;
            this.pass = passes.apply(account);
        }

        /** The time for which searches wait begins with the first of them. */
        CompletableFuture<Boolean> awaited() {
            return isAwaited.getAndSet(true)
                    ? awaited
                    : awaited.completeOnTimeout(
                            false, SearchLimits.RENEWAL_WAIT.toMillis(), TimeUnit.MILLISECONDS);
        }

        void submit() {
            try {
                threads.execute(this::step);
            } catch (RejectedExecutionException _) {
                end(); // the service is stopping
            }
        }

        private void step() {
            try {
                budget.await();
                if (pass.step(budget)) {
                    step.getAndSet(new CompletableFuture<>()).complete(true);
                    submit();
                } else {
                    endPass(pass.isComplete());
                }
            } catch (InterruptedException _) {
                end(); // the service is stopping
            } catch (IOException | RuntimeException | Error e) {
                boolean isOver =
                        threads.isShutdown()
                                || (e instanceof MailException refusal
                                        && refusal.error() == MailError.NO_SUCH_ACCOUNT);
                if (!isOver && failures == 0) {
                    log.atWarn()
                            .addKeyValue("account", account)
                            .setCause(e)
                            .log("Outdated messages could not be indexed again; this is retried");
                }
                endPass(isOver);
            }
        }

        private void endPass(boolean isLast) {
            if (pass.renewed() > 0) {
                log.atInfo()
                        .addKeyValue("account", account)
                        .addKeyValue("messages", pass.renewed())
                        .log("Outdated messages of a search index were indexed again");
                listener.followed(account, pass.renewed());
            }
            if (isLast || ++failures > SearchLimits.RENEWAL_RETRIES) {
                end();
                return;
            }
            Duration delay = backoff.after(failures);
            pass = passes.apply(account);
            isResting.set(true);
            passed.complete(false);
            passEnd.getAndSet(new CompletableFuture<>()).complete(false);
            retryAfter(delay);
        }

        /** Begins the next pass, unless it has begun. */
        void resume() {
            if (isResting.getAndSet(false)) {
                submit();
            }
        }

        private void retryAfter(Duration delay) {
            if (!Parallel.later(timer, delay, this::resume)) {
                end(); // the service is stopping
            }
        }

        void end() {
            renewals.remove(account, this);
            passed.complete(true);
            passEnd.get().complete(true);
        }
    }
}
