package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.TokenMap;
import io.culver.storage.StoreRisk;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the racks whose loss leaves rows without a quorum, as when three replicas are in two zones.
 * By the driver's metadata, so it sends nothing. Thread-safe.
 */
final class VitalRacks {
    private final CqlSession session;
    private final CassandraConfig config;

    /** The driver replaces its map of tokens whenever the ring or the keyspace changes. */
    private record Known(TokenMap ring, List<StoreRisk> risks) {}

    private volatile Optional<Known> known = Optional.empty();

    VitalRacks(CqlSession session, CassandraConfig config) {
        this.session = session;
        this.config = config;
    }

    List<StoreRisk> find() {
        return session.getMetadata().getTokenMap().map(this::find).orElse(List.of());
    }

    private List<StoreRisk> find(TokenMap ring) {
        Known found = known.filter(it -> it.ring().equals(ring)).orElseGet(() -> survey(ring));
        known = Optional.of(found);
        return found.risks();
    }

    private Known survey(TokenMap ring) {
        List<List<String>> ranges =
                ring.getTokenRanges().stream()
                        .map(it -> racksOf(ring.getReplicas(config.keyspace(), it)))
                        .toList();
        Stream<String> racks = among(ranges).stream();
        return new Known(
                ring, racks.map(it -> new StoreRisk(StoreRisk.Kind.VITAL_RACK, it)).toList());
    }

    private List<String> racksOf(Set<Node> replicas) {
        return replicas.stream()
                .filter(it -> config.localDatacenter().equals(it.getDatacenter()))
                .map(it -> Objects.toString(it.getRack(), ""))
                .toList();
    }

    /**
     * The vital racks, by name. A ring of one rack has none: that is how Cassandra describes nodes
     * whose places nobody has configured.
     *
     * @param ranges for each range of tokens, the rack of each replica
     */
    static List<String> among(List<List<String>> ranges) {
        if (ranges.stream().flatMap(List::stream).distinct().count() < 2) {
            return List.of();
        }
        Set<String> vital = new TreeSet<>();
        for (List<String> replicas : ranges) {
            int spare = replicas.size() - (replicas.size() / 2 + 1);
            replicas.stream()
                    .filter(it -> Collections.frequency(replicas, it) > spare)
                    .forEach(vital::add);
        }
        return List.copyOf(vital);
    }
}
