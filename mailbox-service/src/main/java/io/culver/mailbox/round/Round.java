package io.culver.mailbox.round;

import io.culver.mailbox.owner.Pause;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Work that a node repeats until it stops. By default it begins at once, and goes after people's
 * commands.
 *
 * @param name its label in metrics and in the log
 * @param work does one pass; if it throws, the next pass retries
 * @param first the time before the first pass
 * @param period the time between the end of a pass and the next one
 * @param isUrgent whether it also runs while commands wait
 * @param pause how it waits, if not as all others do
 */
public record Round(
        String name,
        Consumer<Pass> work,
        Duration first,
        Duration period,
        boolean isUrgent,
        Optional<Pause> pause) {
    public static Round every(Duration period, String name, Consumer<Pass> work) {
        return new Round(name, work, Duration.ZERO, period, false, Optional.empty());
    }

    public Round firstAfter(Duration time) {
        return new Round(name, work, time, period, isUrgent, pause);
    }

    /** For brief work that commands or other nodes depend on, such as renewing a claim. */
    public Round urgent() {
        return new Round(name, work, first, period, true, pause);
    }

    /**
     * This pause may return early to begin the next pass, or end the round by a {@link
     * CancellationException}.
     */
    public Round waitingBy(Pause own) {
        return new Round(name, work, first, period, isUrgent, Optional.of(own));
    }

    /** For work on all accounts: it is late only after a day. */
    public Round lengthy() {
        Consumer<Pass> allowing = pass -> pass.mayTake(Duration.ofDays(1));
        return new Round(name, allowing.andThen(work), first, period, isUrgent, pause);
    }
}
