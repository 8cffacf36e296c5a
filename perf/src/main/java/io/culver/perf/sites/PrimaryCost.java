package io.culver.perf.sites;

import io.culver.node.feature.standby.PauseSite;
import io.culver.node.feature.standby.RemoveSite;
import io.culver.node.feature.standby.ResumeSite;
import io.culver.perf.server.SiteProcess;
import io.culver.perf.server.StoreSetting;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The processor time that a delivery takes at a primary, with and without a standby. Rates would
 * mislead, as both sites share the processors.
 *
 * @param accounts each gets one message in a round, so that each change needs a new position
 */
record PrimaryCost(Sites sites, int accounts) {
    private enum Standby {
        FOLLOWING,
        AWAY,
        NONE
    }

    /** Forwards and then backwards, so that warming and growth count equally for all. */
    private static final List<Standby> ORDER =
            List.of(
                    Standby.FOLLOWING,
                    Standby.AWAY,
                    Standby.NONE,
                    Standby.NONE,
                    Standby.AWAY,
                    Standby.FOLLOWING);

    private static final int ROUNDS = 3;
    private static final int WARMING_ROUNDS = 6;

    private record Cost(long deliveries, Duration node, Duration store) {
        static final Cost ZERO = new Cost(0, Duration.ZERO, Duration.ZERO);

        Cost plus(Cost other) {
            return new Cost(
                    deliveries + other.deliveries, node.plus(other.node), store.plus(other.store));
        }

        double micros(Duration time) {
            return time.toNanos() / 1e3 / deliveries;
        }

        double micros() {
            return micros(node.plus(store));
        }
    }

    String embedded() throws IOException, InterruptedException {
        return measure(new StoreSetting.Embedded(), () -> Duration.ZERO);
    }

    String onCassandra() throws IOException, InterruptedException {
        return measure(
                sites.keyspace(sites.cassandra().get().contactPoint()), sites::cassandraTime);
    }

    private String measure(StoreSetting store, Supplier<Duration> storeTime)
            throws IOException, InterruptedException {
        List<String> names = Sites.names(0, accounts);
        Map<Standby, Cost> costs = new EnumMap<>(Standby.class);
        try (SiteProcess primary = sites.start(store, Sites.NO_SWEEPING);
                SiteProcess standby = sites.embedded()) {
            primary.addAccounts(names);
            change(Standby.NONE, Standby.FOLLOWING, primary, standby);
            Mta.deliverSome(primary, names, WARMING_ROUNDS * accounts);
            standby.awaitComplete();
            Standby last = Standby.FOLLOWING;
            for (Standby next : ORDER) {
                change(last, next, primary, standby);
                last = next;
                Duration node = primary.processorTime();
                Duration stored = storeTime.get();
                int count = Mta.deliverSome(primary, names, ROUNDS * accounts);
                if (next == Standby.FOLLOWING) {
                    standby.awaitComplete();
                }
                costs.merge(
                        next,
                        new Cost(
                                count,
                                primary.processorTime().minus(node),
                                storeTime.get().minus(stored)),
                        Cost::plus);
            }
        }
        Cost alone = costs.getOrDefault(Standby.NONE, Cost.ZERO);
        return costs.entrySet().stream()
                .map(it -> text(it.getKey(), it.getValue(), alone))
                .collect(Collectors.joining("; "));
    }

    private static void change(Standby from, Standby to, SiteProcess primary, SiteProcess standby)
            throws InterruptedException {
        if (from == to) {
            return;
        }
        if (to == Standby.NONE) {
            primary.run(new RemoveSite("other"));
            return;
        }
        if (from == Standby.NONE) {
            standby.follow(primary);
        }
        standby.run(new ResumeSite());
        standby.awaitComplete();
        if (to == Standby.AWAY) {
            standby.run(new PauseSite());
        }
    }

    private static String text(Standby standby, Cost cost, Cost alone) {
        return String.format(
                Locale.ROOT,
                "standby %s: %.0f µs of Culver and %.0f µs of Cassandra for a delivery, %.2f times",
                standby.name().toLowerCase(Locale.ROOT),
                cost.micros(cost.node),
                cost.micros(cost.store),
                cost.micros() / alone.micros());
    }
}
