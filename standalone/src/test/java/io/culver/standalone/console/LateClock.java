package io.culver.standalone.console;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** The system's clock, which a test can set back while it gives accounts a past. */
final class LateClock extends Clock {
    private volatile Duration lag = Duration.ZERO;

    void lag(Duration behind) {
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
        throw new UnsupportedOperationException("the server needs no zone");
    }
}
