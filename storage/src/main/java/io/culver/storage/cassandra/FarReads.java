package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import java.util.Collection;

/**
 * Reads of other datacenters and keyspaces, for which one kind of refusal is an answer. Any other
 * failure is {@code UNAVAILABLE}. Their delays never make the cluster count as slow.
 */
public record FarReads(CqlClient client) {
    private static final String REPLICATION =
            """
            SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = ?
            """;

    /**
     * Reads all pages from a quorum of each datacenter, which gives the local replicas the rows
     * that they lack. Returns false if Cassandra knows that too many replicas are down.
     */
    public boolean readEverywhere(SimpleStatement select) {
        return succeeds(
                select.setConsistencyLevel(ConsistencyLevel.EACH_QUORUM),
                UnavailableException.class);
    }

    /** Whether the keyspace has replicas in a datacenter. */
    public boolean isReplicatedTo(String datacenter) {
        return client.row(SimpleStatement.newInstance(REPLICATION, keyspace()))
                .map(it -> it.getMap("replication", String.class, String.class))
                .filter(it -> !it.getOrDefault(datacenter, "0").equals("0"))
                .isPresent();
    }

    String keyspace() {
        return client.session().getKeyspace().orElseThrow().asInternal();
    }

    /** By the driver's metadata, so it sends nothing. */
    boolean hasSeveralDatacenters() {
        Collection<Node> all = client.session().getMetadata().getNodes().values();
        return all.stream().map(Node::getDatacenter).distinct().count() > 1;
    }

    /** False if a read names a table that does not exist, or that this role may not read. */
    boolean accepts(SimpleStatement select) {
        return succeeds(select, QueryValidationException.class);
    }

    private boolean succeeds(SimpleStatement select, Class<? extends DriverException> refusal) {
        try {
            Answers.execute(client.session(), select).forEach(_ -> {});
            return true;
        } catch (RuntimeException failure) { // the session with telemetry wraps the driver's
            if (StartFailure.causes(failure).anyMatch(refusal::isInstance)) {
                return false;
            }
            throw CqlClient.unavailable();
        }
    }
}
