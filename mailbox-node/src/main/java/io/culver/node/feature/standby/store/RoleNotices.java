package io.culver.node.feature.standby.store;

import io.culver.accounts.store.Registry;
import io.culver.model.MailException;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A second witness of the role, in another partition. Whoever must be sure that all nodes know a
 * new role first changes this row. So a node that cannot read the role may go on with the one that
 * it knows while this row stays the same. Thread-safe. ADR 0100
 */
public final class RoleNotices {
    private static final String NAME = "last";

    /** An older reading is safe, but is of no use after a notice. */
    private static final Duration KEPT = Duration.ofMinutes(1);

    /** The row. */
    public record Notice(long number) {}

    private final Table<Notice> table;

    private final Clock clock;
    private volatile Optional<Long> known = Optional.empty();
    private volatile Instant tried = Instant.EPOCH;

    RoleNotices(Registry registry, Clock clock) {
        table = new Table<>(registry, SiteSections.NOTICE.at(), Notice.class);

        this.clock = clock;
    }

    void give() {
        table.deleteIfDamaged(NAME);
        table.update(NAME, this::next);
    }

    /** Begins at the time, so that no number comes twice after a damaged row. */
    private Optional<Notice> next(Optional<Notice> row) {
        return Optional.of(new Notice(1 + row.map(Notice::number).orElse(clock.millis())));
    }

    /** The number of a notice that was given before this call. Absent if none could be read. */
    Optional<Long> earlier() {
        if (Duration.between(tried, clock.instant()).abs().compareTo(KEPT) >= 0) {
            tried = clock.instant();
            known = tryReading().or(() -> known);
        }
        return known;
    }

    /** False in any doubt. */
    boolean isLast(long number) {
        return tryReading().equals(Optional.of(number));
    }

    private Optional<Long> tryReading() {
        try {
            return Optional.of(table.find(NAME).map(Notice::number).orElse(0L));
        } catch (MailException _) {
            return Optional.empty();
        }
    }
}
