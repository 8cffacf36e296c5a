package io.culver.search.ingest;

import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.runtime.Parallel;
import io.culver.search.index.Cancellation;
import io.culver.search.index.CancelledException;
import io.culver.search.limits.SearchLimits;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes accounts that got much new mail, so that the next query does not wait. It postpones a run
 * while more mail arrives, because one large run costs less than many small ones. If the log cannot
 * be read, it retries with increasing delays. Best effort: the next query indexes what is missing.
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

    /** The number of accounts that have left {@link #due}, and wait for {@link #hasCopy}. */
    private final AtomicInteger checking = new AtomicInteger();

    /**
     * Creates a follower.
     *
     * @param isEager false leaves all indexing to queries
     * @param isHere whether this node has an account's index
     * @param hasCopy whether the store has a copy of an account's index; it may block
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
     * @param isStandingIn whether this node only replaces the account's own for a while; it then
     *     begins no new index
     */
    public void advanced(AccountId account, boolean isStandingIn) {
        boolean isWanted = isEager && (!isStandingIn || isHere.test(account));
        if (!isWanted || schedule(account, SearchLimits.FOLLOW_DELAY, 0)) {
            return;
        }
        Integer notices = due.computeIfPresent(account, (_, before) -> before + 1);
        if (notices != null && notices == SearchLimits.NOTICES_MAX) {
            followNow(account, 0); // or steady mail would postpone the run for ever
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
            throw Cause.INDEX_NOT_READY.refusal();
        }
    }

    /** Only a query is worth the download of an index. */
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

    /**
     * Starts a run after the delay, or waits once more if notifications have arrived meanwhile.
     *
     * @param notices the number of notifications so far
     * @param failures the number of runs that have failed in a row
     */
    private void followLater(AccountId account, int notices, Duration delay, int failures) {
        Runnable check =
                () -> {
                    int noticesNow = due.getOrDefault(account, 0);
                    if (noticesNow == notices) {
                        followNow(account, failures);
                    } else if (noticesNow > 0) {
                        followLater(account, noticesNow, delay, failures);
                    }
                };
        if (!Parallel.later(timer, delay, check)) {
            due.remove(account); // the service is stopping
        }
    }

    /** Returns at once, as the timer must not block. */
    private void followNow(AccountId account, int failures) {
        checking.incrementAndGet();
        due.remove(account);
        Thread.startVirtualThread(() -> checkAndFollow(account, failures));
    }

    private void checkAndFollow(AccountId account, int failures) {
        try {
            boolean isWanted;
            try {
                isWanted = needsNoDownload(account);
            } finally {
                checking.decrementAndGet();
            }
            if (isWanted) {
                follower.follow(account);
            }
        } catch (RuntimeException failure) {
            failed(account, failure, failures + 1);
        }
    }

    private void failed(AccountId account, RuntimeException failure, int failures) {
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
