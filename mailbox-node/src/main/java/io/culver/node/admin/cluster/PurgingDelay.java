package io.culver.node.admin.cluster;

import io.culver.mailbox.heartbeat.Heartbeat;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.model.time.ClockHistory;
import io.culver.model.time.Clocks;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * How far purging is behind this node's clock, after outages and jumps.
 *
 * @param retention that of accounts without a setting of their own
 */
public record PurgingDelay(Heartbeat heartbeat, Clock clock, Duration retention) {
    /** In whole minutes; absent if it follows the clock. Reads nothing. */
    Optional<Duration> behind() {
        Duration kept = Collections.max(List.of(retention, RetentionLimits.LEAST_AGE));
        Duration delay = Duration.between(Clocks.steady(clock).nowFor(kept), clock.instant());
        return Optional.of(delay.plusSeconds(30).truncatedTo(ChronoUnit.MINUTES))
                .filter(it -> it.compareTo(ClockHistory.TOLERANCE) >= 0);
    }

    static String text(Duration delay) {
        if (delay.toDays() >= 2) {
            return delay.plusHours(12).toDays() + " days";
        }
        return delay.toHours() >= 2 ? delay.toHours() + " hours" : delay.toMinutes() + " minutes";
    }
}
