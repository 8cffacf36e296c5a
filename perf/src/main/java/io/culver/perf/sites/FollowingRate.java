package io.culver.perf.sites;

import io.culver.node.feature.standby.PauseSite;
import io.culver.node.feature.standby.ResumeSite;
import io.culver.node.feature.standby.ShowSite;
import io.culver.node.feature.standby.SiteStatus;
import io.culver.perf.server.CqlCosts;
import io.culver.perf.server.CqlProxy;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.Metrics;
import io.culver.perf.server.SiteProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * One pass over accounts that have each got a message, with both sites on Cassandra and round trips
 * of 100 ms.
 */
record FollowingRate(Sites sites, int accounts) {
    private static final Duration ROUND_TRIP = Duration.ofMillis(100);

    /** More idle passes would slow the first copy down, and blur the counts. */
    private static final Map<String, Object> KEYS =
            Map.of(
                    "culver.management.enabled",
                    true,
                    "culver.mailbox.swept-accounts-per-second",
                    0,
                    "culver.site.pause",
                    "5s");

    /** The last one counts. */
    private static final int ROUNDS = 3;

    /** A site, and what counts its statements. */
    private record Counted(SiteProcess site, CqlProxy proxy) {
        Reading read() throws IOException {
            return new Reading(
                    proxy.traffic(), proxy.takeCosts(), site.processorTime(), site.metrics());
        }
    }

    /**
     * @param costs since the last reading
     */
    private record Reading(CqlTraffic traffic, CqlCosts costs, Duration time, Metrics metrics) {
        String since(Reading before, double accounts) {
            CqlTraffic added = traffic.since(before.traffic);
            return String.format(
                    Locale.ROOT,
                    "%.2f ms, %.1f statements (%.1f reads, %.2f conditional; in all: %s)",
                    (double) time.minus(before.time).toMillis() / accounts,
                    (double) added.total().statements() / accounts,
                    (double) costs.reads() / accounts,
                    (double) costs.conditionalWrites() / accounts,
                    added.text());
        }
    }

    String measure() throws IOException, InterruptedException {
        InetSocketAddress cassandra = sites.cassandra().get().contactPoint();
        List<String> names = Sites.names(0, accounts);
        try (CqlProxy ofPrimary = CqlProxy.before(cassandra);
                CqlProxy ofStandby = CqlProxy.before(cassandra);
                SiteProcess primary = sites.start(sites.keyspace(ofPrimary.address()), KEYS);
                SiteProcess standby = sites.start(sites.keyspace(ofStandby.address()), KEYS)) {
            primary.addAccounts(names);
            standby.follow(primary);
            primary.awaitComplete();
            primary.link().setRoundTrip(ROUND_TRIP);
            String found = "";
            for (int round = 0; round < ROUNDS; round++) {
                standby.run(new PauseSite());
                Mta.deliverSome(primary, names, accounts);
                found = pass(new Counted(primary, ofPrimary), new Counted(standby, ofStandby));
            }
            primary.awaitComplete();
            return found;
        }
    }

    private String pass(Counted primary, Counted standby) throws IOException, InterruptedException {
        Reading there = primary.read();
        Reading here = standby.read();
        Duration store = sites.cassandraTime();
        standby.site.run(new ResumeSite());
        // The passes of a paused standby take no time.
        while (passSeconds(standby.site.metrics()) - passSeconds(here.metrics) < 0.2) {
            Thread.sleep(Duration.ofMillis(200));
        }
        Reading thereAfter = primary.read();
        Reading hereAfter = standby.read();
        double storeMillis = (double) sites.cassandraTime().minus(store).toMillis();
        SiteStatus status = standby.site.run(new ShowSite());
        if (status.trouble().isPresent()) {
            throw new IllegalStateException("the pass has failed: " + status);
        }

        double seconds = passSeconds(hereAfter.metrics) - passSeconds(here.metrics);
        return String.format(
                Locale.ROOT,
                "%d accounts in %.1f s: %.0f a second, %d left out; calls, one round trip each: %s; for each account, the primary: %s; the standby: %s; Cassandra, for both: %.2f ms",
                accounts,
                seconds,
                accounts / seconds,
                status.leftOut(),
                calls(there.metrics, thereAfter.metrics),
                thereAfter.since(there, accounts),
                hereAfter.since(here, accounts),
                storeMillis / accounts);
    }

    private static double passSeconds(Metrics metrics) {
        return metrics.sums("culver_round_seconds_sum", "round").getOrDefault("site-pass", 0.0);
    }

    private static Map<String, Long> calls(Metrics before, Metrics after) {
        Map<String, Double> earlier = before.sums("rpc_seconds_count", "method");
        Map<String, Long> added = new TreeMap<>();
        after.sums("rpc_seconds_count", "method")
                .forEach((method, count) ->
                        added.put(method, Math.round(count - earlier.getOrDefault(method, 0.0))));
        added.values().removeIf(it -> it == 0);
        return added;
    }
}
