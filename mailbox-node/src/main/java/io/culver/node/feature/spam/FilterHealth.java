package io.culver.node.feature.spam;

import io.culver.model.Doubling;
import io.culver.model.time.Clocks;
import io.culver.runtime.TokenBucket;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether the spam filter answers this node, and how long to wait if it does not. Thread-safe. */
final class FilterHealth {
    private static final Logger log = LoggerFactory.getLogger(FilterHealth.class);

    private final TokenBucket warnings;
    private final Counter failures;
    private long accepted;
    private long failuresInARow;
    private boolean isReportedAway;

    FilterHealth(Clock clock, MeterRegistry meters) {
        warnings = TokenBucket.oncePer(SpamLimits.BETWEEN_WARNINGS, Clocks.nanos(clock));
        failures = meters.counter("culver_spam_failures_total");
        Gauge.builder("culver_spam_filter_away", this, it -> it.isAway() ? 1 : 0).register(meters);
    }

    private synchronized boolean isAway() {
        return failuresInARow > 0;
    }

    synchronized void answered() {
        accepted++;
        failuresInARow = 0;
        if (isReportedAway) {
            isReportedAway = false;
            log.atInfo().log("Spam filter learns again");
        }
    }

    synchronized void failed(String id, IOException failure) {
        failures.increment();
        failuresInARow++;
        if (warnings.tryTake(1)) {
            isReportedAway = true;
            log.atWarn()
                    .addKeyValue("id", id)
                    .addKeyValue("reason", failure.getMessage())
                    .log("Spam filter does not learn; its lessons wait and are sent again");
        }
    }

    /** The number of lessons that the filter has answered. */
    synchronized long accepted() {
        return accepted;
    }

    /** How long a sender waits after a failure. */
    synchronized Duration pause() {
        return new Doubling(SpamLimits.FIRST_PAUSE, SpamLimits.LONGEST_PAUSE).after(failuresInARow);
    }
}
