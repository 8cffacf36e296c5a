package io.culver.node.admin.recipient;

import io.culver.accounts.store.AccountDirectory;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows why the store may lack accounts. Deliveries cause its reads once a second at most.
 * Thread-safe.
 */
public final class MissingAccounts {
    /** Less than the five days after which MTAs usually give up. */
    static final Duration OF_CATCH_ALL = Duration.ofDays(3);

    /** How soon a node notices that another one has changed the answer. */
    private static final Duration BETWEEN_READS = Duration.ofSeconds(1);

    /** Why accounts may be missing. */
    public enum Reason {
        /** As with the wrong volume or keyspace. */
        NO_ACCOUNT,
        RESTORE,
        /** A forced promotion has replaced a site, whose rescue is due. */
        RESCUE
    }

    /** A reason that holds. An empty store has no time. */
    public record Wait(Reason reason, Optional<Instant> since) {}

    private record Known<T>(T value, Instant time) {}

    private final AccountDirectory directory;
    private final WaitingPeriod period;
    private final Supplier<Optional<Instant>> replaced;
    private final Clock clock;

    private final AtomicReference<Optional<Known<Boolean>>> hasAccount =
            new AtomicReference<>(Optional.empty());

    /** Null before the first read. */
    private volatile @Nullable Known<Optional<Instant>> restored;

    /**
     * @param replaced when the latest site was replaced whose rescue is due
     */
    MissingAccounts(
            AccountDirectory directory,
            WaitingPeriod period,
            Supplier<Optional<Instant>> replaced,
            Clock clock) {
        this.directory = directory;
        this.period = period;
        this.replaced = replaced;
        this.clock = clock;
    }

    /** Is called once this node has added or deleted an account. */
    void accountChanged(boolean exists) {
        hasAccount.set(exists ? Optional.of(new Known<>(true, clock.instant())) : Optional.empty());
    }

    /** Makes the next call read the period. */
    void forgetPeriod() {
        restored = null;
    }

    /**
     * Finds out whether the store has an account. On Cassandra, an empty one is asked in all
     * ranges.
     */
    void scan() {
        Optional<Known<Boolean>> before = hasAccount.get();
        AccountDirectory.Page first = directory.page(Optional.empty(), 1);
        boolean hasAny = !first.entries().isEmpty() || first.next().isPresent();
        hasAccount.compareAndSet(before, Optional.of(new Known<>(hasAny, clock.instant())));
    }

    /**
     * For a delivery; one scan serves all that wait. Accounts that were found earlier do not count,
     * as Cassandra can come back without its volume.
     */
    List<Wait> waits() {
        if (needsScan()) {
            synchronized (this) {
                if (needsScan()) {
                    scan();
                }
            }
        }
        return waitsAsScanned();
    }

    private boolean needsScan() {
        return hasAccount.get().filter(this::isRecent).isEmpty();
    }

    /** Whether the last scan has found no account, and this node has added none since. */
    boolean foundNone() {
        return hasAccount.get().filter(it -> !it.value).isPresent();
    }

    List<Wait> waitsAsScanned() {
        List<Wait> all = new ArrayList<>();
        if (foundNone()) {
            all.add(new Wait(Reason.NO_ACCOUNT, Optional.empty()));
        }
        restored().ifPresent(it -> all.add(new Wait(Reason.RESTORE, Optional.of(it))));
        replaced.get().ifPresent(it -> all.add(new Wait(Reason.RESCUE, Optional.of(it))));
        return all;
    }

    private Optional<Instant> restored() {
        Known<Optional<Instant>> last = restored;
        if (last == null || !isRecent(last)) {
            last = new Known<>(period.since(), clock.instant());
            restored = last;
        }
        return last.value;
    }

    private boolean isRecent(Known<?> known) {
        return Duration.between(known.time, clock.instant()).abs().compareTo(BETWEEN_READS) < 0;
    }

    /** Whether mail waits that a catch-all would take. */
    boolean holdsBackCatchAll(Wait wait) {
        return wait.since.filter(it -> !isTimeForCatchAll(it)).isPresent();
    }

    /**
     * The MTA also counts the days for which Culver was stopped, so the calendar counts, too,
     * unless it is far off. A clock that errs by just these days loses no mail by that.
     */
    private boolean isTimeForCatchAll(Instant since) {
        Duration byCalendar = Duration.between(since, clock.instant());
        return period.hasPassed(OF_CATCH_ALL, since)
                || (byCalendar.compareTo(OF_CATCH_ALL) >= 0
                        && byCalendar.compareTo(WaitingPeriod.LENGTH) <= 0);
    }
}
