package io.culver.node.feature.backup;

import io.culver.mailbox.peer.StoreCopy;
import io.culver.mailbox.round.Round;
import io.culver.model.MailException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps reporting that the store is a copy: it sweeps nothing, so its disk fills up if nobody
 * adopts it.
 */
final class CopyReport {
    private static final Logger log = LoggerFactory.getLogger(CopyReport.class);

    private final StoreCopy copy;
    private volatile boolean isPaused;

    CopyReport(StoreCopy copy, MeterRegistry meters) {
        this.copy = copy;
        Gauge.builder("culver_sweeping_paused", this, it -> it.isPaused ? 1 : 0).register(meters);
        Gauge.builder("culver_store_closed", this, it -> it.isClosed() ? 1 : 0).register(meters);
        report();
    }

    Round round() {
        Duration period = Duration.ofHours(1);
        return Round.every(period, "store-copy", _ -> report()).firstAfter(period);
    }

    /** Reads nothing once the store is open. A standby serves nobody anyway. */
    private boolean isClosed() {
        try {
            return copy.isClosed() && !copy.isHeld();
        } catch (MailException _) {
            return false; // an outage has alerts of its own
        }
    }

    private void report() {
        isPaused = copy.mayLackHolds();
        try {
            var _ = copy.isClosed(); // so that no user's call has to read it
            copy.since().ifPresent(CopyReport::warn);
        } catch (MailException _) {
            // A damaged row must not keep mail from being served. The metric shows it.
        }
    }

    private static void warn(Instant since) {
        log.atWarn()
                .addKeyValue("since", since)
                .log("Store is a copy of a backup; " + StoreCopy.CONSEQUENCE);
    }
}
