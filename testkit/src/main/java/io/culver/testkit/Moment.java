package io.culver.testkit;

import java.time.Clock;
import java.time.Instant;

/** Times that divide a log, whose entries have whole milliseconds. */
public final class Moment {
    private Moment() {}

    /** A time after all earlier changes, and before all later ones. */
    public static Instant between() {
        Instant between = nextMillisecond();
        var _ = nextMillisecond();
        return between;
    }

    private static Instant nextMillisecond() {
        long next = Clock.systemUTC().millis() + 1;
        while (Clock.systemUTC().millis() < next) {
            Thread.onSpinWait();
        }
        return Instant.ofEpochMilli(next);
    }
}
