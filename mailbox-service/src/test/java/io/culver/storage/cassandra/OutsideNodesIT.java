package io.culver.storage.cassandra;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.metadata.NodeStateListenerBase;
import io.culver.mailbox.store.Store;
import io.culver.model.Network;
import io.culver.model.Release;
import io.culver.model.SickNeighbour;
import io.culver.model.SickNeighbour.Kind;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.storage.UnusableStoreException;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Nodes without TLS outside the private networks, which here leave parts of loopback out. */
@Proof
class OutsideNodesIT {
    private static final String ELSEWHERE = "10.0.0.0/8";
    private static final CassandraProcess NODE =
            CassandraNode.ring(
                            1,
                            _ -> new NodeSetting(CommitLogSync.BATCH, Map.of(), NodeSetting.BRIEF))
                    .getFirst();
    private static final String ADDRESS = NODE.contactPoint().getAddress().getHostAddress();

    @AfterAll
    static void stop() {
        NODE.close();
    }

    /** As a process has it at its start. */
    private static CassandraConfig config(String keyspace, String network) {
        var networks =
                new PrivateNetworks(
                        List.of(Network.parse(network)), "p", Clock.systemUTC(), (_, _) -> {});
        var access = new CassandraAccess(Optional.empty(), Optional.empty(), true, networks);
        return SharedCassandra.config(NODE, keyspace).with(access, AcceptedRisks.NONE);
    }

    private static void assertRefused(CassandraConfig config) {
        String text =
                assertThrowsExactly(
                                UnusableStoreException.class, () -> SharedCassandra.open(config))
                        .toString();
        assertTrue(
                text.contains("cassandra " + ADDRESS + " is outside the private networks"), text);
    }

    @Test
    void onlyAKeyspaceWhoseUpgradeIsNotFinalizedToleratesThem() {
        assertRefused(config("mail", ELSEWHERE));
        try (var survey = new ClusterSurvey(config("mail", ADDRESS))) {
            assertEquals(Map.of(), survey.tables());
            survey.requireProtectedStreams();
        }
        try (Store store = SharedCassandra.open(config("mail", ADDRESS))) {
            assertRefused(config("mail", ELSEWHERE));
            assertThrowsExactly(
                    UnusableStoreException.class,
                    () -> new ClusterSurvey(config("mail", ELSEWHERE)));
            store.marks().lowerTo(Release.V0_7);
        }
        CassandraConfig upgraded = config("mail", ELSEWHERE);
        try (Store store = SharedCassandra.open(upgraded);
                var backup = new ClusterSurvey(config("mail", ELSEWHERE))) {
            assertEquals(Release.V0_7, store.marks().release());
            assertEquals(
                    List.of(new SickNeighbour(Kind.UNPROTECTED, "cassandra " + ADDRESS + " (p)")),
                    upgraded.access().networks().findings());
            String text =
                    assertThrows(UnusableStoreException.class, backup::requireProtectedStreams)
                            .toString();
            assertTrue(text.contains("internode_encryption"), text);
        }
    }

    @Test
    void aNodeThatJoinsLaterIsNeverCalled() throws IOException {
        CassandraConfig config = config("system", ADDRESS);
        PrivateNetworks networks = config.access().networks();
        networks.learn(true);
        try (var other = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.9", 0));
                CqlSession session =
                        new Connector(config).connectToKeyspace(new NodeStateListenerBase())) {
            other.configureBlocking(false);
            try {
                var _ =
                        ReplacedNodeIT.announce(
                                session,
                                NODE.datacenter(),
                                "127.0.0.9",
                                other.socket().getLocalPort());
                var refused = new SickNeighbour(Kind.REFUSED, "cassandra 127.0.0.9 (p)");
                eventually(() -> networks.findings().equals(List.of(refused)));
                assertNull(other.accept());
            } finally {
                session.execute("DELETE FROM peers_v2 WHERE peer = '127.0.0.9'");
            }
        }
    }
}
