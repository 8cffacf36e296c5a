package io.culver.accounts.history;

import io.culver.model.login.PastLogins;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and logs the logins that could not be added to a history. Thread-safe. */
final class UnrecordedLogins {
    private static final Duration BETWEEN_WARNINGS = Duration.ofMinutes(1);
    private static final Logger log = LoggerFactory.getLogger(UnrecordedLogins.class);

    private final TokenBucket warnings;
    private final Counter total;

    UnrecordedLogins(Clock clock, MeterRegistry meters) {
        warnings = TokenBucket.oncePer(BETWEEN_WARNINGS, Clocks.nanos(clock));
        total = meters.counter("culver_unrecorded_logins_total");
    }

    void add(PastLogins logins, String reason) {
        total.increment((double) logins.count());
        if (warnings.tryTake(1)) {
            log.atWarn()
                    .addKeyValue("reason", reason)
                    .addKeyValue("total", (long) total.count())
                    .log("Logins were not recorded; the login history lacks them");
        }
    }
}
