package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.culver.storage.UnreachableStoreException;
import io.culver.testkit.Compilers;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.proof.Proof;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A keyspace with half of its replicas in a data centre that cannot be reached. */
@Proof
@Execution(ExecutionMode.CONCURRENT) // mostly waits for its own node to start
class CutOffDataCentreIT {
    /** The second octet of a node's address is the name of its data centre. */
    private static final NodeSetting SETTING =
            new NodeSetting(
                    CommitLogSync.BATCH,
                    Map.of("endpoint_snitch", "RackInferringSnitch"),
                    Map.of(
                            "JAVA_TOOL_OPTIONS",
                            Compilers.OPTION
                                    + " -Dcassandra.allow_alter_rf_during_range_movement=true"));

    /** At its next start, the node remembers this member of the ring, which never answers. */
    private static final String ADD_PEER =
            """
            INSERT INTO system.peers_v2 (peer, peer_port, host_id, tokens)
            VALUES ('127.1.0.1', ?, uuid(), {'42'})
            """;

    private static final String REPLICATE =
            """
            ALTER KEYSPACE divided
            WITH replication = {'class': 'NetworkTopologyStrategy', '0': 1, '1': 1}
            """;

    /** The other data centre would start likewise, and both would accept changes. */
    @Test
    void startsOnlyWithARecordedHome() {
        try (CassandraProcess node = CassandraNode.ring(1, _ -> SETTING).getFirst()) {
            CassandraConfig config =
                    CassandraConfig.of(List.of(node.contactPoint()), "0")
                            .withKeyspace("divided", 1);
            SharedCassandra.open(config).close();
            run(config, ADD_PEER, node.storagePort());
            node.stop();
            node.restart();
            run(config, REPLICATE);
            SharedCassandra.open(config).close();

            run(config, "DELETE FROM divided.home WHERE id = 0 IF EXISTS");
            var refusal =
                    assertThrows(
                            UnreachableStoreException.class,
                            () -> SharedCassandra.open(config).close());
            assertTrue(
                    String.valueOf(refusal.getMessage())
                            .contains("needs most replicas of all its data centres"),
                    refusal::getMessage);
        }
    }

    private static void run(CassandraConfig config, String cql, Object... values) {
        try (CqlSession session = new Connector(config).connectToChangeTheSchema()) {
            session.execute(
                    SimpleStatement.newInstance(cql, values)
                            .setTimeout(SchemaVersionTable.TIMEOUT));
        }
    }
}
