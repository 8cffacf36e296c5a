package io.culver.node.feature.standby;

import io.culver.node.feature.standby.follower.StandbyNode;
import io.culver.node.feature.standby.store.Completeness;
import io.culver.node.feature.standby.store.Site;
import io.culver.node.feature.standby.store.SiteRows;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The metrics of either site. The lag keeps growing while the store cannot be read. */
final class SiteMetrics {
    private final StandbyNode node;
    private volatile Optional<Instant> complete = Optional.empty();
    private volatile long leftOut;
    private volatile int rescuesDue;

    SiteMetrics(StandbyNode node) {
        this.node = node;
        MeterRegistry meters = node.core().node().meters();
        Gauge.builder(
                        "culver_site_lag_seconds",
                        () ->
                                complete.map(it ->
                                                Duration.between(it, node.now()).toMillis()
                                                        / 1000.0)
                                        .orElse(0.0))
                .register(meters);
        Gauge.builder("culver_site_accounts_left_out", () -> leftOut).register(meters);
        Gauge.builder("culver_site_primary", () -> node.here().site().known().serves() ? 1 : 0)
                .register(meters);
        Gauge.builder("culver_site_rescues_due", () -> rescuesDue).register(meters);
        meters.counter("culver_site_differences_total");
        meters.counter("culver_site_turns_total");
    }

    void setRescuesDue(int count) {
        rescuesDue = count;
    }

    /** Until the first copy is complete, the lag counts from its beginning. */
    void update(Site site) {
        if (site.role().isStandby()) {
            Completeness own = node.rows().completeness();
            complete = Optional.of(own.time().or(() -> complete).orElseGet(node::now));
            leftOut = own.leftOut();
        } else {
            Optional<SiteRows.StandbyReport> report =
                    site.standby().map(_ -> node.rows().standbyReport());
            complete =
                    report.flatMap(SiteRows.StandbyReport::complete)
                            .or(() -> site.standby().map(Site.Standby::added));
            leftOut = report.map(SiteRows.StandbyReport::leftOut).orElse(0L);
        }
    }
}
