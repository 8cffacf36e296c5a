package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.time.TimestampGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Gives the writes of a session the time of a node whose clock is ahead. */
public final class ClockAhead implements TimestampGenerator {
    private static final Duration AHEAD = Duration.ofMinutes(1);

    /** Called by the driver. */
    public ClockAhead(DriverContext context) {}

    @Override
    public long next() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now().plus(AHEAD));
    }

    @Override
    public void close() {}
}
