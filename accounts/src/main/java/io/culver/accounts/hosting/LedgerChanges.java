package io.culver.accounts.hosting;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.hosting.ledger.Ledger;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.limits.DomainLimits;
import io.culver.accounts.store.CombinedChanges;
import io.culver.model.DomainName;
import io.culver.model.Doubling;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Changes ledgers by compare-and-set, and retries if another node was first. Thread-safe. */
final class LedgerChanges {

    private final DomainRows rows;
    private final RandomGenerator random;

    /** So the accounts of a file are reserved and settled in groups. */
    private final CombinedChanges<DomainName, Attempt> combined =
            new CombinedChanges<>(this::write);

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
    @CanIgnoreReturnValue
    Optional<Ledger> change(DomainName domain, Function<Ledger, Optional<Ledger>> change) {

        for (int attempt = 0; attempt < AccountLimits.LOST_RACES; attempt++) {
            var mine = new Attempt(change);
            combined.write(domain, mine);
            if (mine.refusal.isPresent()) {
                throw mine.refusal.get();
            }
            if (mine.isOver) {
                return mine.next;
            }
            pause(attempt);
        }
        throw AccountLimit.DOMAIN_BUSY.refusal();
    }

    private static final class Attempt {
        private final Function<Ledger, Optional<Ledger>> change;
        private Optional<Ledger> next = Optional.empty();
        private Optional<RuntimeException> refusal = Optional.empty();
        private boolean isOver;

        Attempt(Function<Ledger, Optional<Ledger>> change) {
            this.change = change;
        }

        Ledger applyTo(Ledger ledger) {
            try {
                next = change.apply(ledger);
            } catch (RuntimeException e) {
                refusal = Optional.of(e);
            }
            return next.orElse(ledger);
        }
    }

    private void write(DomainName domain, List<Attempt> attempts) {
        Optional<DomainRows.Stored> stored = rows.find(domain);
        if (stored.isEmpty()) {
            attempts.forEach(it -> it.isOver = true);
            return;
        }
        Ledger ledger = stored.get().ledger();
        for (Attempt it : attempts) {
            ledger = it.applyTo(ledger);
        }
        if (ledger.equals(stored.get().ledger()) || rows.replace(stored.get(), ledger)) {
            attempts.forEach(it -> it.isOver = it.next.isPresent());
        } else {
            attempts.forEach(
                    it -> it.refusal = Optional.empty()); // the ledger that refused never existed
        }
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
        var bounds = new Doubling(Duration.ofMillis(2), DomainLimits.LONGEST_PAUSE);
        LockSupport.parkNanos(random.nextLong(bounds.after(attempt + 1).toNanos()));
    }
}
