package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.metadata.NodeStateListenerBase;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.storage.Base64Mark;
import io.culver.storage.UnusableStoreException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Creation of keyspaces, and keyspaces that are rejected. */
class SchemaMigratorIT {
    private final CassandraConfig config = SharedCassandra.config("schema_migrator");

    /** A keyspace that each test leaves as it was. */
    private final CassandraConfig own = SharedCassandra.config("schema_kept");

    @Test
    void severalProcessesMayStartAtTheSameMoment() throws Exception {
        CassandraConfig fresh = SharedCassandra.config("schema_migrator_fresh");
        AccountId account = new AccountId(UUID.randomUUID());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> starting = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                starting.add(
                        threads.submit(() -> {
                            try (var store = SharedCassandra.open(fresh)) {
                                store.accountLog().create(account);
                            }
                        }));
            }
            for (Future<?> one : starting) {
                one.get(60, TimeUnit.SECONDS);
            }
        }
        try (var store = SharedCassandra.open(fresh)) {
            assertTrue(store.accountLog().head(account).isPresent());
        }
    }

    @Test
    void refusesWrongSettingsAndNewerKeyspaces() {
        SharedCassandra.open(config).close();
        try (CqlSession session =
                new Connector(config).connectToKeyspace(new NodeStateListenerBase())) {
            session.execute("ALTER TABLE blob_chunk WITH read_repair = 'NONE'");
            assertEquals(
                    "Cassandra table schema_migrator.blob_chunk has read_repair NONE: ALTER TABLE"
                            + " schema_migrator.blob_chunk WITH read_repair = 'BLOCKING'",
                    refusalOf(config));

            int next = SchemaMigrator.NEEDS_07 + 1;
            session.execute(
                    "INSERT INTO schema_version (version, runner, done) VALUES (%s, uuid(), true) IF NOT EXISTS"
                            .formatted(next));
            assertEquals(
                    "Cassandra keyspace schema_migrator was upgraded by a newer version of"
                            + " Culver: run that version",
                    refusalOf(config));
        }
    }

    /** The driver warns of sessions that do, in the log of every start. */
    @Test
    void changesTheKeyspaceOfNoSession() {
        CassandraConfig fresh = SharedCassandra.config("schema_unused");
        try (CqlSession session = new Connector(fresh).connectToChangeTheSchema()) {
            new SchemaMigrator(session, fresh).migrate();
            assertEquals(Optional.empty(), session.getKeyspace());
        }
    }

    /** Commit version 0.1 has three files, and refuses a keyspace with a fourth version. */
    @Test
    void additionsDoNotKeepEarlierProcessesFromStarting() {
        SharedCassandra.open(own).close();
        try (CqlSession session =
                new Connector(own).connectToKeyspace(new NodeStateListenerBase())) {
            var versions = new SchemaVersionTable(session, new Keyspace(own.keyspace()));
            assertTrue(versions.find(3).isPresent());
            assertFalse(versions.find(4).isPresent());
        }
    }

    /** Processes of earlier versions, which do not find such messages, may use older keyspaces. */
    @Test
    void joinsSmallMessagesInNewKeyspacesOnly() {
        CassandraConfig fresh = SharedCassandra.config("schema_joining");
        assertTrue(joinsSmallMessages(fresh));
        SharedCassandra.createAsBeforeSmallMessagesWereJoined(fresh);
        assertFalse(joinsSmallMessages(fresh));
    }

    /** Version 0.6 refuses a keyspace with the first of these rows. */
    @Test
    void onlyANewKeyspaceDecodesBase64ByItself() {
        SharedCassandra.open(own).close();
        CassandraConfig restored = SharedCassandra.config("schema_restored");
        List<Integer> marks = List.of(SchemaMigrator.NEEDS_07, SchemaMigrator.DECODES_BASE64);
        assertTrue(versionsOf(own).containsAll(marks));

        try (Store store =
                CassandraStore.openToRestore(restored, EncryptionConfig.NONE, UUID.randomUUID())
                        .store()) {
            Base64Mark mark = store.blobs().base64Mark().orElseThrow();
            assertFalse(mark.isSet());
            assertTrue(Collections.disjoint(marks, versionsOf(restored)));

            mark.set();

            assertTrue(mark.isSet());
            assertTrue(versionsOf(restored).containsAll(marks));
        }
    }

    private static List<Integer> versionsOf(CassandraConfig config) {
        try (CqlSession session = SharedCassandra.connect(config)) {
            return new SchemaVersionTable(session, new Keyspace(config.keyspace())).list();
        }
    }

    private static boolean joinsSmallMessages(CassandraConfig config) {
        try (Store store = SharedCassandra.open(config)) {
            return store.messages().keepsOctets(new DataSize(1_000));
        }
    }

    /** As they do while Cassandra is upgraded to another major version. */
    @Test
    void startsWhileNodesDisagreeOnTheSchema() {
        SharedCassandra.open(own).close();
        try (CqlSession session =
                new Connector(own).connectToKeyspace(new NodeStateListenerBase())) {
            session.execute(
                    "INSERT INTO system.peers (peer, host_id, schema_version)"
                            + " VALUES ('127.0.0.99', uuid(), uuid())");
            try {
                SharedCassandra.open(own).close();
            } finally {
                session.execute("DELETE FROM system.peers WHERE peer = '127.0.0.99'");
            }
        }
    }

    /** Two data centres would have a majority each, and both would write the same account. */
    @Test
    void refusesAKeyspaceThatIsUsedInAnotherDataCentre() {
        SharedCassandra.open(own).close();
        try (CqlSession session =
                new Connector(own).connectToKeyspace(new NodeStateListenerBase())) {
            var home = new HomeTable(session, new Keyspace(own.keyspace()));
            assertEquals(own.localDatacenter(), home.findOrClaim("elsewhere"));

            // The statement of docs/operating/cassandra.md for a move to another data centre.
            session.execute("UPDATE home SET datacenter = 'elsewhere' WHERE id = 0 IF EXISTS");
            assertEquals(
                    "Cassandra keyspace schema_kept is used in data centre elsewhere, and cannot be"
                            + " used in datacenter1, too: set the local data centre to elsewhere",
                    refusalOf(own));
            SharedCassandra.open(
                            own.with(
                                    own.access(),
                                    new AcceptedRisks(true, false),
                                    own.joinsSmallMessages()))
                    .close();
            session.execute("UPDATE home SET datacenter = 'datacenter1' WHERE id = 0 IF EXISTS");
        }
    }

    @Test
    void namesTheDataCentresIfTheConfiguredOneIsUnknown() {
        String message = refusalOf(CassandraConfig.of(config.contactPoints(), "atlantis"));
        assertTrue(message.contains("set the local data centre to one of: datacenter1"), message);
    }

    private static String refusalOf(CassandraConfig config) {
        var refusal =
                assertThrows(UnusableStoreException.class, () -> SharedCassandra.open(config));
        return String.valueOf(refusal.getMessage());
    }

    @Test
    void theMarkOfLegalHoldsOutlastsAReturnFromTheBucket() {
        CassandraConfig marked = SharedCassandra.config("schema_holds");
        try (var store = SharedCassandra.open(marked)) {
            store.positions().markHolds();
            store.messages().slimMetas().orElseThrow().mark().set(false);
        }
        try (var store = SharedCassandra.open(marked)) {
            assertTrue(
                    store.messages().slimMetas().orElseThrow().mark().isSet(),
                    "0.4 looks for this row");
        }
    }
}
