package io.culver.node.admin.recipient;

import io.culver.accounts.store.Registry;
import io.culver.model.time.Clocks;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The week after a restore, in which accounts that are younger than the backup can be added again.
 */
public final class WaitingPeriod {
    static final Duration LENGTH = Duration.ofDays(7);

    private static final String NAME = "restore";

    /** The stored row. */
    public record Begun(Instant time) {}

    private final Table<Begun> table;
    private final Clock clock;

    public WaitingPeriod(Registry registry, Clock clock) {
        table = new Table<>(registry, RecipientSections.PERIOD.at(), Begun.class);
        this.clock = clock;
    }

    /** Begins it, or begins it again. */
    public void begin() {
        table.deleteIfDamaged(NAME);
        table.put(NAME, new Begun(clock.instant().truncatedTo(ChronoUnit.MILLIS)));
    }

    void end() {
        table.delete(NAME);
    }

    /** Absent unless it lasts. */
    Optional<Instant> since() {
        return table.findIfSound(NAME).filter(this::lasts).map(Begun::time);
    }

    void deleteIfOver() {
        if (table.findIfSound(NAME).filter(it -> !lasts(it)).isPresent()) {
            table.update(NAME, row -> row.filter(this::lasts));
        }
    }

    private boolean lasts(Begun begun) {
        return !hasPassed(LENGTH, begun.time);
    }

    boolean hasPassed(Duration time, Instant since) {
        return Clocks.steady(clock).hasPassed(time, since);
    }
}
