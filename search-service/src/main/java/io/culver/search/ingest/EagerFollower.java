package io.culver.search.ingest;

import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.search.index.Cancellation;
import io.culver.search.index.CancelledException;
import io.culver.search.limits.SearchLimits;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes accounts that got much new mail, so that the next query does not wait. While more
 * arrives, it waits, because large runs cost less and the processors have other work. If the log
 * cannot be read, retries with increasing delays. Best effort: the next query indexes what is
 * missing.
 */
public final class EagerFollower {
    private static final Logger log = LoggerFactory.getLogger(EagerFollower.class);

    private final LogFollower follower;
    private final boolean isEager;
    private final Predicate<AccountId> isHere;
    private final Predicate<AccountId> hasCopy;
    private final ScheduledExecutorService timer;
    private final Backoff backoff;

    /** Accounts to index, with the number of notifications since their last run. */
    private final Map<AccountId, Integer> due = new ConcurrentHashMap<>();

    /** The number of accounts whose copies are being looked up. */
    private final AtomicInteger checking = new AtomicInteger();

    /**
     * Creates a follower.
     *
     * @param isEager false leaves all indexing to queries
     * @param isHere whether this node has an account's index
     * @param hasCopy whether indexing would download the index first, which only a query is worth;
     *     it may block
     * @param random keeps nodes that fail together from retrying together
     */
    public EagerFollower(
            LogFollower follower,
            boolean isEager,
            Predicate<AccountId> isHere,
            Predicate<AccountId> hasCopy,
            ScheduledExecutorService timer,
            RandomGenerator random) {
        this.follower = follower;
        this.isEager = isEager;
        this.isHere = isHere;
        this.hasCopy = hasCopy;
        this.timer = timer;
        this.backoff = new Backoff(SearchLimits.RETRY_FIRST, SearchLimits.RETRY_MAX, random);
    }

    /**
     * Schedules a run for an account that got new mail.
     *
     * @param isStandingIn whether the account may soon be at another node
     */
    public void advanced(AccountId account, boolean isStandingIn) {
        boolean isWanted = isEager && (!isStandingIn || isHere.test(account));
        if (isWanted && !schedule(account, SearchLimits.FOLLOW_DELAY, 0)) {
            Integer notices = due.computeIfPresent(account, (_, before) -> before + 1);
            if (notices != null && notices == SearchLimits.NOTICES_MAX) {
                follow(account, 0);
            }
        }
    }

    /**
     * Indexes mail that is about to leave the store, and waits for that. Fails with {@code
     * UNAVAILABLE}.
     */
    public void catchUp(AccountId account, ModSeq seq, Cancellation caller) {
        try {
            if (needsNoDownload(account)) {
                follower.awaitIndexed(seq, account, caller);
            }
        } catch (CancelledException _) {
            throw new MailException(MailError.UNAVAILABLE, "Search index is still being built");
        }
    }

    private boolean needsNoDownload(AccountId account) {
        return isHere.test(account) || !hasCopy.test(account);
    }

    /** False if a run is scheduled already, or too many are. */
    private boolean schedule(AccountId account, Duration delay, int failures) {
        boolean isNew =
                due.size() + checking.get() + follower.unfinished() < SearchLimits.DUE_ACCOUNTS
                        && due.putIfAbsent(account, 1) == null;
        if (isNew) {
            followLater(account, 1, delay, failures);
        }
        return isNew;
    }

    /** Starts a run after the delay, or waits once more if there are further notifications. */
    private void followLater(AccountId account, int notices, Duration delay, int failures) {
        Runnable check =
                () -> {
                    int now = due.getOrDefault(account, 0);
                    if (now == notices) {
                        follow(account, failures);
                    } else if (now > 0) {
                        followLater(account, now, delay, failures);
                    }
                };
        try {
            var _ = timer.schedule(check, delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException _) {
            due.remove(account); // the service is stopping
        }
    }

    private void follow(AccountId account, int failures) {
        checking.incrementAndGet();
        due.remove(account);
        var _ =
                CompletableFuture.supplyAsync(
                                () -> needsNoDownload(account), Thread::startVirtualThread)
                        .whenComplete((_, _) -> checking.decrementAndGet())
                        .thenCompose(isWanted ->
                                isWanted
                                        ? follower.start(account)
                                        : CompletableFuture.completedFuture(ModSeq.ZERO))
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                failed(
                                        account,
                                        Objects.requireNonNullElse(failure.getCause(), failure),
                                        failures + 1);
                            }
                        });
    }

    private void failed(AccountId account, Throwable failure, int failures) {
        if (timer.isShutdown()) {
            return; // stopping: the next start resumes
        }
        if (failure instanceof MailException refusal
                && refusal.error() == MailError.NO_SUCH_ACCOUNT) {
            return; // it was deleted meanwhile
        }
        boolean isRetried =
                failure instanceof MailException refusal
                        && refusal.error() == MailError.UNAVAILABLE
                        && failures <= SearchLimits.RETRIES;
        if (isRetried) {
            var _ = schedule(account, backoff.after(failures), failures);
        }
        if (!isRetried || failures == 1) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .addKeyValue("failures", failures)
                    .setCause(failure)
                    .log("New mail could not be indexed; a retry or the next search indexes it");
        }
    }
}
