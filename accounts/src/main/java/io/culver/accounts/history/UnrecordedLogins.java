package io.culver.accounts.history;

import io.culver.model.login.PastLogins;
import io.culver.model.time.Clocks;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the logins that could not be added to a history. Thread-safe. */
final class UnrecordedLogins {
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);
    private static final Logger log = LoggerFactory.getLogger(UnrecordedLogins.class);

    private final Clock clock;
    private final Counter total;
    private Instant nextWarning = Instant.MIN;

    UnrecordedLogins(Clock clock, MeterRegistry meters) {
        this.clock = Clocks.monotonic(clock);
        total = meters.counter("culver_unrecorded_logins_total");
    }

    synchronized void add(PastLogins logins, String reason) {
        total.increment((double) logins.count());
        Instant now = clock.instant();
        if (!now.isBefore(nextWarning)) {
            nextWarning = now.plus(BETWEEN_WARNINGS);
            log.atWarn()
                    .addKeyValue("reason", reason)
                    .addKeyValue("total", (long) total.count())
                    .log("Logins were not recorded; the login history lacks them");
        }
    }
}
