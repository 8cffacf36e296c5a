package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.metadata.Node;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * How to connect to Cassandra.
 *
 * @param contactPoints hosts of the first nodes to contact; their addresses may change
 * @param localDatacenter data centre of all quorums
 * @param keyspace created if it does not exist
 * @param replicationFactor for a new keyspace, or {@link #BY_RING}; an existing one keeps its own
 * @param connectTimeout for one connection
 * @param requestTimeout for one request; longer than Cassandra's own timeouts (5 s for reads), so
 *     that Cassandra can report the outcome of slow requests
 */
public record CassandraConfig(
        List<InetSocketAddress> contactPoints,
        String localDatacenter,
        String keyspace,
        int replicationFactor,
        Duration connectTimeout,
        Duration requestTimeout,
        CassandraAccess access,
        AcceptedRisks risks) {
    /** As the replication factor: three, or the number of nodes if they are fewer. */
    public static final int BY_RING = 0;

    /** The fewest replicas of which a majority outlasts the loss of one. */
    private static final int USUAL_REPLICAS = 3;

    public CassandraConfig {
        contactPoints = List.copyOf(contactPoints);
        if (contactPoints.isEmpty()) {
            throw new IllegalArgumentException("no contact points");
        }
        if (!localDatacenter.matches("[A-Za-z0-9_.-]{1,64}")) {
            throw new IllegalArgumentException("invalid data centre name: " + localDatacenter);
        }
        if (!keyspace.matches("[a-z][a-z0-9_]{0,47}")) {
            throw new IllegalArgumentException("invalid keyspace name: " + keyspace);
        }
        if (replicationFactor < 0) {
            throw new IllegalArgumentException("negative replication factor");
        }
    }

    /** The keyspace {@code culver} with three replicas, and timeouts for one data centre. */
    public static CassandraConfig of(
            List<InetSocketAddress> contactPoints, String localDatacenter) {
        return new CassandraConfig(
                contactPoints,
                localDatacenter,
                "culver",
                USUAL_REPLICAS,
                Duration.ofSeconds(5),
                Duration.ofSeconds(8),
                CassandraAccess.OPEN,
                AcceptedRisks.NONE);
    }

    /**
     * The replicas of a new keyspace. Nodes that are down count, as they still own their ranges.
     */
    int replicasAmong(Collection<Node> nodes) {
        long local =
                nodes.stream().filter(it -> localDatacenter.equals(it.getDatacenter())).count();
        return replicationFactor == BY_RING
                ? Math.clamp(local, 1, USUAL_REPLICAS)
                : replicationFactor;
    }

    public CassandraConfig withKeyspace(String keyspace, int replicationFactor) {
        return new CassandraConfig(
                contactPoints,
                localDatacenter,
                keyspace,
                replicationFactor,
                connectTimeout,
                requestTimeout,
                access,
                risks);
    }

    /** The same keyspace, with the operator's other settings. */
    public CassandraConfig with(CassandraAccess access, AcceptedRisks risks) {
        return new CassandraConfig(
                contactPoints,
                localDatacenter,
                keyspace,
                replicationFactor,
                connectTimeout,
                requestTimeout,
                access,
                risks);
    }
}
