package io.culver.accounts.hosting;

import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.limits.DomainLimits;
import io.culver.model.DomainName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Changes ledgers by compare-and-set, and retries if another node was first. Thread-safe. */
final class LedgerChanges {
    private static final int LOCKS = 64;

    private final DomainRows rows;
    private final RandomGenerator random;

    /** So that the threads of one node do not compete. */
    private final List<Lock> locks =
            Stream.<Lock>generate(ReentrantLock::new).limit(LOCKS).toList();

    LedgerChanges(DomainRows rows, RandomGenerator random) {
        this.rows = rows;
        this.random = random;
    }

    /**
     * Replaces a ledger. Fails with {@code UNAVAILABLE} if the domain stays busy.
     *
     * @param change returns nothing to be called again after a pause
     * @return the new ledger; empty if the domain has none
     */
    Optional<Ledger> change(DomainName domain, Function<Ledger, Optional<Ledger>> change) {
        Lock lock = locks.get(Math.floorMod(domain.hashCode(), LOCKS));
        for (int attempt = 0; attempt < AccountLimits.LOST_RACES; attempt++) {
            lock.lock();
            try {
                Optional<DomainRows.Stored> stored = rows.find(domain);
                if (stored.isEmpty()) {
                    return Optional.empty();
                }
                Optional<Ledger> next = change.apply(stored.get().ledger());
                if (next.filter(
                                it ->
                                        it.equals(stored.get().ledger())
                                                || rows.replace(stored.get(), it))
                        .isPresent()) {
                    return next;
                }
            } finally {
                lock.unlock();
            }
            pause(attempt);
        }
        throw AccountLimit.DOMAIN_BUSY.refusal();
    }

    /** Deletes a ledger that meets a condition, and returns it. */
    Optional<Ledger> delete(DomainName domain, Predicate<Ledger> condition) {
        for (int attempt = 0; attempt < AccountLimits.LOST_RACES; attempt++) {
            Optional<DomainRows.Stored> stored =
                    rows.find(domain).filter(it -> condition.test(it.ledger()));
            if (stored.isEmpty() || rows.delete(stored.get())) {
                return stored.map(DomainRows.Stored::ledger);
            }
            pause(attempt);
        }
        throw AccountLimit.DOMAIN_BUSY.refusal();
    }

    private void pause(int attempt) {
        long bound = Duration.ofMillis(2).toNanos() << Math.min(attempt, 16);
        LockSupport.parkNanos(
                random.nextLong(Math.min(bound, DomainLimits.LONGEST_PAUSE.toNanos())));
    }
}
