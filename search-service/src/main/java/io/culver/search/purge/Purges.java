package io.culver.search.purge;

import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.runtime.Parallel;
import io.culver.search.index.Cancellation;
import io.culver.search.limits.SearchLimits;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges the indexes of accounts that have lost mail, one at a time. Checks all indexes on the disk
 * after a start and then regularly, so it does not matter whether this node ran at the time of a
 * loss, or still serves the account. Also encrypts the plain indexes of an encrypted store.
 * Thread-safe.
 */
public final class Purges implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Purges.class);

    private final IndexPurge local;
    private final Optional<CopyPurge> withCopy;
    private final Set<AccountId> requested = ConcurrentHashMap.newKeySet();
    private final Cancellation stop = new Cancellation();
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("purge").factory());
    private final PlainIndexes plain;
    private final AtomicBoolean isEncrypting = new AtomicBoolean();
    private final Counter checks;
    private final Counter failures;

    /**
     * Checks nothing yet.
     *
     * @param withCopy absent if this node keeps no copies
     */
    public Purges(IndexPurge local, Optional<CopyPurge> withCopy, MeterRegistry meters) {
        this.local = local;
        this.withCopy = withCopy;
        plain = new PlainIndexes(local.indexes());
        checks = meters.counter("search_purge_checks_total");
        failures = meters.counter("search_purge_failures_total");
    }

    /** Begins the checks in the background. */
    public void start() {
        encryptSoon();
        Parallel.later(thread, Duration.ZERO, this::checkAll);
    }

    /** The number of plain indexes on this disk. */
    public long countPlain() throws IOException {
        return plain.count();
    }

    /** Asks whether the store is encrypted, and then encrypts plain indexes, in the background. */
    public void encryptSoon() {
        if (isEncrypting.compareAndSet(false, true)) {
            encrypt(plain::due);
        }
    }

    /** In batches, as {@link #check}. The next call of {@link #encryptSoon} retries. */
    private void encrypt(Callable<List<AccountId>> due) {
        Parallel.later(
                thread,
                Duration.ZERO,
                () -> {
                    List<AccountId> rest = List.of();
                    try {
                        List<AccountId> all = due.call();
                        int count = Math.min(all.size(), SearchLimits.ACCOUNTS_PER_CALL);
                        all.stream()
                                .limit(count)
                                .takeWhile(_ -> !stop.shouldExit())
                                .forEach(plain::encrypt);
                        rest = all.subList(count, all.size());
                    } catch (Exception | InternalError e) { // such as of a truncated mapped file
                        log.atDebug()
                                .setCause(e)
                                .log("Plain search indexes are checked again later");
                    }
                    continueWith(rest);
                });
    }

    private void continueWith(List<AccountId> rest) {
        if (rest.isEmpty()) {
            isEncrypting.set(false);
        } else {
            encrypt(() -> rest);
        }
    }

    /** Purges an account that is routed to this node in the background, unless too many wait. */
    public void request(AccountId account) {
        if (requested.size() < SearchLimits.DUE_ACCOUNTS && requested.add(account)) {
            Parallel.later(thread, Duration.ZERO, () -> checkRequested(account));
        }
    }

    private void checkRequested(AccountId account) {
        requested.remove(account);
        var _ = tryChecking(List.of(account), true); // the next round of sweeping asks again
    }

    private void checkAll() {
        try {
            check(List.copyOf(local.indexes().accounts()));
        } catch (IOException e) {
            failures.increment();
            log.atWarn()
                    .setCause(e)
                    .log("Search indexes could not be listed for purging; this is retried");
            Parallel.later(thread, SearchLimits.PURGE_RETRY, this::checkAll);
        }
    }

    /** Each batch is a task of its own, so that requests do not wait for all accounts. */
    private void check(List<AccountId> rest) {
        int count = Math.min(rest.size(), SearchLimits.ACCOUNTS_PER_CALL);
        if (count == 0) {
            checks.increment();
            plain.forget();
            Parallel.later(thread, SearchLimits.PURGE_CHECK, this::checkAll);
        } else if (tryChecking(rest.subList(0, count), false)) {
            Parallel.later(thread, Duration.ZERO, () -> check(rest.subList(count, rest.size())));
        } else {
            Parallel.later(thread, SearchLimits.PURGE_RETRY, () -> check(rest));
        }
    }

    /** False if the mailbox node is away. */
    private boolean tryChecking(List<AccountId> accounts, boolean isOwn) {
        try {
            local.feed().losses(accounts).forEach((account, lost) -> purge(account, lost, isOwn));
            return true;
        } catch (RuntimeException e) {
            failures.increment();
            log.atDebug().setCause(e).log("Losses of accounts could not be read; this is retried");
            return false;
        }
    }

    private void purge(AccountId account, ModSeq lost, boolean isOwn) {
        try {
            if (stop.shouldExit() || (!isOwn && !local.isDue(account, lost))) {
                return;
            }
            if (withCopy.isPresent()) {
                withCopy.get().run(account, lost, isOwn, stop);
            } else {
                local.run(account, lost, stop);
            }
        } catch (IOException | RuntimeException | Error e) { // such as of a truncated mapped file
            if (!stop.shouldExit()) {
                failures.increment();
                log.atWarn()
                        .addKeyValue("account", account)
                        .setCause(e)
                        .log(
                                "Search index may still have text of swept mail; the next check retries");
            }
        }
    }

    @Override
    public void close() {
        stop.cancel();
        thread.shutdownNow();
        thread.close();
    }
}
