package io.culver.storage;

import io.culver.runtime.probe.Latency;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What kind of store a process uses, and its nodes as far as the process knows them.
 *
 * @param id tells this store from all others, also from its restored backups; operators read it.
 *     Stores in memory all have the same, as they have no mail to keep.
 * @param nodes empty for a store in this process
 * @param latency how long small reads take, if this process probes the store
 * @param randomId of a keyspace, whose {@code id} may be that of another one
 */
public record StoreLayout(
        Kind kind,
        String id,
        List<Node> nodes,
        Optional<Latency> latency,
        Optional<UUID> randomId,
        List<StoreRisk> risks) {
    public enum Kind {
        MEMORY,
        EMBEDDED,
        CASSANDRA
    }

    /**
     * A node of the store.
     *
     * @param isUp false if this process knows that it is down
     * @param delay how long a small read through this node takes, if this process probes it
     * @param isPassedOver whether this process asks it last, as it is far slower than the others
     */
    public record Node(
            String address,
            String datacenter,
            String rack,
            boolean isUp,
            Optional<Duration> delay,
            boolean isPassedOver) {}

    /** A store that is not probed. */
    public StoreLayout(Kind kind, String id, List<Node> nodes) {
        this(kind, id, nodes, Optional.empty(), Optional.empty(), List.of());
    }

    public StoreLayout {
        nodes = List.copyOf(nodes);
        risks = List.copyOf(risks);
    }
}
