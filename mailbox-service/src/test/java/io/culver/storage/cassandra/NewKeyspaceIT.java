package io.culver.storage.cassandra;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.storage.StoreRisk;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.UnusableStoreException;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a new keyspace is refused, what continues there, and how many replicas it gets. */
@Proof
class NewKeyspaceIT {
    private static final AcceptedRisks PERIODIC = new AcceptedRisks(false, true);

    @TempDir private Path classes;

    @Test
    void onlyMailThatExistsStaysOnAFaultyNode() throws IOException {
        report("5.0.8");
        var setting =
                new NodeSetting(
                        CommitLogSync.PERIODIC,
                        Map.of(),
                        NodeSetting.BRIEF,
                        List.of("-Xbootclasspath/a:" + classes),
                        false);
        try (CassandraProcess node = CassandraNode.ring(1, _ -> setting).getFirst()) {
            CassandraConfig strict = config(node, "mail", CassandraConfig.BY_RING);
            CassandraConfig lenient = strict.with(strict.access(), PERIODIC);
            refusesNewKeyspaces(strict, lenient);
            restore(strict);
            assertEquals("1", replicasOf(strict));

            var meters = new SimpleMeterRegistry();
            try (Store store = CassandraStore.open(lenient, OpenTelemetry.noop(), meters)) {
                eventually(() -> meters.get("culver_cassandra_unfit_nodes").gauge().value() == 1);
                assertEquals(
                        StoreRisk.Kind.UNFIT_NODE, store.layout().get().risks().getFirst().kind());

                node.stop();
                report("5.0.9");
                node.restart();

                eventually(() -> store.layout().get().nodes().getFirst().isUp());
                eventually(() -> store.layout().get().risks().isEmpty());
            }
            CassandraConfig second = config(node, "second", 1);
            assertTrue(refusalOf(second).contains("set commitlog_sync: batch"));
            create(second, "durable_writes = false AND ");
            String refusal = refusalOf(second.with(second.access(), PERIODIC));
            assertTrue(refusal.contains("WITH durable_writes = true"), refusal);

            getsTheReplicasThatTheRingHas(lenient);
        }
    }

    /** Cassandra reads its release from this resource, and the boot class path comes first. */
    private void report(String release) throws IOException {
        Path folder = Files.createDirectories(classes.resolve("org/apache/cassandra/config"));
        Files.writeString(folder.resolve("version.properties"), "CassandraVersion=" + release);
    }

    private static void refusesNewKeyspaces(CassandraConfig strict, CassandraConfig lenient) {
        String both = refusalOf(strict);
        assertTrue(both.contains("is version 5.0.8") && both.contains("periodic"), both);
        String release = refusalOf(lenient);
        assertTrue(release.contains("upgrade it to 4.1.12, 5.0.9 or later"), release);
        assertFalse(release.contains("periodic"), release);
        try (var survey = new ClusterSurvey(strict)) {
            assertThrows(UnusableStoreException.class, () -> survey.checkNodes(false));
            assertEquals(2, survey.checkNodes(true).size());
            assertEquals(Map.of(), survey.tables());
        }
        CassandraConfig prepared = lenient.withKeyspace("prepared", 1);
        create(prepared, "");
        assertTrue(refusalOf(prepared).contains("is version 5.0.8"));
    }

    private static void restore(CassandraConfig config) {
        UUID backup = UUID.randomUUID();
        CassandraStore.openToRestore(config, EncryptionConfig.NONE, backup).store().close();
        try (var survey = new ClusterSurvey(config)) {
            survey.finishRestore(backup);
            assertEquals(2, survey.checkNodes(false).size());
        }
    }

    /** The node lists three others, which never answer: two in its own rack, and one in another. */
    private static void getsTheReplicasThatTheRingHas(CassandraConfig existing) {
        List<String> peers = List.of("127.0.0.2", "127.0.0.3", "127.0.0.4");
        int port = ReservedPort.next(peers);
        for (int i = 0; i < peers.size(); i++) {
            run(
                    existing,
                    "INSERT INTO system.peers_v2 (peer, peer_port, native_address, native_port, data_center, rack, host_id, schema_version, release_version, tokens)"
                            + " VALUES ('%1$s', 1, '%1$s', %2$s, 'datacenter1', '%3$s', uuid(), uuid(), '5.0.9', {'%4$s'})"
                                    .formatted(peers.get(i), port, i == 0 ? "rack2" : "rack1", i));
        }
        CassandraConfig byRing = existing.withKeyspace("by_ring", CassandraConfig.BY_RING);
        CassandraConfig explicit = existing.withKeyspace("explicit", 2);
        for (CassandraConfig config : List.of(byRing, explicit)) {
            // The keyspace is created, and then lacks a quorum.
            assertThrows(UnreachableStoreException.class, () -> SharedCassandra.open(config));
        }
        assertEquals("3", replicasOf(byRing));
        assertEquals("2", replicasOf(explicit));
        try (CqlSession session = SharedCassandra.connect(byRing)) {
            assertEquals(
                    List.of(new StoreRisk(StoreRisk.Kind.VITAL_RACK, "rack1")),
                    new VitalRacks(session, byRing).find());
        }
        SharedCassandra.open(existing).close();
        assertEquals("1", replicasOf(existing));
    }

    private static CassandraConfig config(CassandraNode node, String keyspace, int replicas) {
        return SharedCassandra.config(node, keyspace).withKeyspace(keyspace, replicas);
    }

    private static String refusalOf(CassandraConfig config) {
        var refusal =
                assertThrows(UnusableStoreException.class, () -> SharedCassandra.open(config));
        assertFalse(refusal instanceof UnreachableStoreException, refusal::getMessage);
        return String.valueOf(refusal.getMessage());
    }

    /** As an administrator does. */
    private static void create(CassandraConfig config, String options) {
        run(
                config,
                "CREATE KEYSPACE %s WITH %sreplication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1}"
                        .formatted(config.keyspace(), options));
    }

    private static String replicasOf(CassandraConfig config) {
        String select =
                "SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = '%s'"
                        .formatted(config.keyspace());
        Row keyspace = run(config, select).getFirst();
        return String.valueOf(
                Objects.requireNonNull(keyspace.getMap(0, String.class, String.class))
                        .get("datacenter1"));
    }

    @CanIgnoreReturnValue
    private static List<Row> run(CassandraConfig config, String cql) {
        try (CqlSession session = new Connector(config).connectToChangeTheSchema()) {
            return session.execute(
                            SimpleStatement.newInstance(cql).setTimeout(SchemaVersionTable.TIMEOUT))
                    .all();
        }
    }
}
