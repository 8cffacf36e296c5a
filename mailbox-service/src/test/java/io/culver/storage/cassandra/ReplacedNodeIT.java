package io.culver.storage.cassandra;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeStateListenerBase;
import com.datastax.oss.driver.internal.core.context.InternalDriverContext;
import com.datastax.oss.driver.internal.core.metadata.TopologyEvent;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The replacement of a dead node gets its requests, even if the driver hears only that it was
 * added.
 */
@Proof
@Execution(ExecutionMode.CONCURRENT) // mostly waits
class ReplacedNodeIT {
    private final List<String> addresses = List.of("127.0.0.2", "127.0.0.3");
    private final int port = ReservedPort.next(addresses);

    /**
     * Lists a peer with the token 1 as Cassandra would, and passes the event NEW_NODE to the
     * driver.
     */
    private Node announce(CqlSession session, String datacenter, String address) {
        return announce(session, datacenter, address, port);
    }

    static Node announce(CqlSession session, String datacenter, String address, int port) {
        UUID id = UUID.randomUUID();
        session.execute(
                "INSERT INTO peers_v2 (peer, peer_port, native_address, native_port, data_center, rack, host_id, schema_version, tokens)"
                        + " VALUES ('%1$s', 1, '%1$s', %2$s, '%3$s', 'r', %4$s, %4$s, {'1'})"
                                .formatted(address, port, datacenter, id));
        ((InternalDriverContext) session.getContext())
                .getEventBus()
                .fire(TopologyEvent.suggestAdded(new InetSocketAddress(address, port)));
        eventually(() -> session.getMetadata().getNodes().containsKey(id));
        return Objects.requireNonNull(session.getMetadata().getNodes().get(id));
    }

    private static boolean hasRanges(CqlSession session, Node node) {
        return !session.getMetadata().getTokenMap().orElseThrow().getTokenRanges(node).isEmpty();
    }

    private static double singleReplica(CqlSession session, CassandraConfig config) {
        var meters = new SimpleMeterRegistry();
        new StartupChecks(session, config).watchReplicas(meters);
        return meters.get("culver_cassandra_single_replica").gauge().value();
    }

    @Test
    void itGetsTheRangesOfTheDeadNode() {
        var setting = new NodeSetting(CommitLogSync.PERIODIC, Map.of(), NodeSetting.BRIEF);
        try (CassandraProcess node = CassandraNode.ring(1, _ -> setting).getFirst()) {
            var config =
                    CassandraConfig.of(List.of(node.contactPoint()), node.datacenter())
                            .withKeyspace("system", 1);
            try (CqlSession session =
                    new Connector(config).connectToKeyspace(new NodeStateListenerBase())) {
                assertTrue(
                        hasRanges(
                                session,
                                announce(session, node.datacenter(), addresses.getFirst())));
                session.execute("DELETE FROM peers_v2 WHERE peer = '" + addresses.getFirst() + "'");
                Node replacement = announce(session, node.datacenter(), addresses.getLast());
                eventually(() -> hasRanges(session, replacement));
            }
        }
    }

    @Test
    void aSingleReplicaIsReportedOnceTheRingHasTwoNodes() {
        var setting = new NodeSetting(CommitLogSync.PERIODIC, Map.of(), NodeSetting.BRIEF);
        try (CassandraProcess node = CassandraNode.ring(1, _ -> setting).getFirst()) {
            var config =
                    CassandraConfig.of(List.of(node.contactPoint()), node.datacenter())
                            .withKeyspace("system", 1);
            try (CqlSession session =
                    new Connector(config).connectToKeyspace(new NodeStateListenerBase())) {
                assertEquals(0, singleReplica(session, config));

                var _ = announce(session, node.datacenter(), addresses.getFirst());

                assertEquals(1, singleReplica(session, config));
                assertEquals(0, singleReplica(session, config.withKeyspace("planned", 3)));
            }
        }
    }
}
