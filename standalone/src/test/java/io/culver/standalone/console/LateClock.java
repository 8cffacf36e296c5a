package io.culver.standalone.console;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** The system's clock, which a test can set back or ahead. */
public final class LateClock extends Clock {
    private volatile Duration lag = Duration.ZERO;

    public void lag(Duration behind) {
        lag = behind;
    }

    @Override
    public Instant instant() {
        return Instant.now().minus(lag);
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return zone.equals(getZone()) ? this : Clock.offset(Clock.system(zone), lag.negated());
    }
}
