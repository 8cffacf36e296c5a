package io.culver.node.feature.webhook.feed;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.node.feature.webhook.domain.EventReceiver;
import io.culver.node.frame.api.Table;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * When the store last lost changes: by a restore, or by a forced promotion. Receivers may have seen
 * events that their journals now lack, so each journal skips numbers at its next event. ADR 0077
 */
public final class LostEvents {
    private static final String NAME = "last";

    /** The stored row. */
    public record Loss(Instant time) {}

    private final Table<Loss> rows;
    private final Clock clock;

    public LostEvents(Registry registry, Clock clock) {
        this.rows = new Table<>(registry, EventSections.LOSS.at(), Loss.class);
        this.clock = clock;
    }

    /** Records a loss as later than the last one, also if this clock is behind. */
    public void record() {
        rows.deleteIfDamaged(NAME);
        Instant now = clock.instant();
        rows.update(
                NAME,
                row -> {
                    Optional<Instant> later =
                            row.map(it -> it.time.plusSeconds(1)).filter(now::isBefore);
                    return Optional.of(new Loss(later.orElse(now)));
                });
    }

    /**
     * The number above which a receiver's events continue. It follows the clock, as a fixed step
     * would give the same numbers after two restores of one backup.
     */
    public long floor(EventReceiver receiver) {
        return rows.findIfSound(NAME)
                .filter(it -> !receiver.added().isAfter(it.time))
                .map(it -> Math.max(0, Duration.between(LifeLimits.EPOCH, it.time).toMillis()))
                .map(it -> it * LifeLimits.NUMBERS_PER_MILLISECOND + LifeLimits.NUMBERS)
                .orElse(0L);
    }
}
