package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether all nodes agree on the schema, as seen by the node that made the last change. The
 * driver's own check asks any node, which may not have heard of the change yet and then reports
 * agreement on the old schema.
 */
final class SchemaAgreement {
    private static final String OWN =
            """
            SELECT schema_version FROM system.local
            """;
    private static final String OTHERS =
            """
            SELECT host_id, schema_version FROM system.peers
            """;

    private final CqlSession session;

    /** Null before the first change. */
    private @Nullable Node changer;

    SchemaAgreement(CqlSession session) {
        this.session = session;
    }

    /** Records the node that made a change. */
    void changedBy(ResultSet change) {
        changer = change.getExecutionInfo().getCoordinator();
    }

    /**
     * Whether all live nodes agree. Nodes that are down get the schema when they come back. Those
     * of other data centres never count as down: they may be cut off, and create the same keyspace.
     */
    boolean isReached() {
        Node node = changer;
        if (node == null) {
            return true;
        }
        Set<UUID> down =
                session.getMetadata().getNodes().values().stream()
                        .filter(it -> it.getState() == NodeState.DOWN)
                        .filter(it -> Objects.equals(it.getDatacenter(), node.getDatacenter()))
                        .flatMap(it -> Optional.ofNullable(it.getHostId()).stream())
                        .collect(Collectors.toSet());
        Set<UUID> versions = new HashSet<>();
        for (Row row : ask(node, OWN)) {
            versions.add(Columns.uuid(row, "schema_version"));
        }
        for (Row row : ask(node, OTHERS)) {
            UUID version = row.getUuid("schema_version");
            if (version != null && !down.contains(row.getUuid("host_id"))) {
                versions.add(version);
            }
        }
        return versions.size() == 1;
    }

    private ResultSet ask(Node node, String cql) {
        return Answers.execute(
                session,
                SimpleStatement.newInstance(cql)
                        .setNode(node)
                        .setTimeout(SchemaVersionTable.TIMEOUT));
    }
}
