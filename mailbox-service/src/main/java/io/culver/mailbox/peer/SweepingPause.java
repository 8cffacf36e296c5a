package io.culver.mailbox.peer;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The days after a restore in which nothing is swept, so that officers can place lost legal holds
 * again. Thread-safe.
 */
final class SweepingPause {
    private static final String SECTION = CoreSections.STORE.at().text();
    private static final String NAME = "sweeping-pause";

    private record Known(Optional<Instant> end, Instant time) {}

    private final Registry registry;
    private final Clock clock;

    /** Null before the first read. */
    private volatile @Nullable Known known;

    SweepingPause(Registry registry, Clock clock) {
        this.registry = registry;
        this.clock = clock;
    }

    /** Begins the pause, or begins it again. */
    void begin() {
        String end = clock.instant().plus(BackupLimits.SWEEPING_PAUSE).toString();
        StoreCopy.put(registry, NAME, end);
        forget();
    }

    /** The end of the latest pause, also if it is over. */
    Optional<Instant> lastEnd() {
        return registry.find(SECTION, NAME).map(StoreCopy::time);
    }

    /** Makes the next call read the store. */
    void forget() {
        known = null;
    }

    /** Absent if the pause is over, or has never begun. */
    Optional<Instant> end() {
        Instant now = clock.instant();
        Known last = known;
        if (last == null
                || Duration.between(last.time(), now).abs().compareTo(StoreCopy.BETWEEN_READS)
                        >= 0) {
            last = new Known(lastEnd(), now);
            known = last;
        }
        return last.end()
                .filter(it -> !Clocks.steady(clock).isOver(it, BackupLimits.SWEEPING_PAUSE));
    }
}
