package io.culver.testkit;

import io.culver.model.time.MachineClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/** A machine's time of day, which a test sets while the true time goes on. Thread-safe. */
public final class WrongClock extends Clock {
    private final Clock truth;
    private volatile Duration error = Duration.ZERO;

    public WrongClock(Clock truth) {
        this.truth = truth;
    }

    /** Negative for a clock that is behind, and zero for one that is right. */
    public void setAhead(Duration time) {
        error = time;
    }

    /** The clock of a process that starts on this machine. */
    public MachineClock ofNewProcess() {
        Instant start = truth.instant();
        return new MachineClock(this, () -> Duration.between(start, truth.instant()).toNanos());
    }

    @Override
    public Instant instant() {
        return truth.instant().plus(error);
    }

    @Override
    public ZoneId getZone() {
        return truth.getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return Clock.offset(truth.withZone(zone), error);
    }
}
