package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.metadata.NodeStateListenerBase;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.model.AccountId;
import io.culver.model.Release;
import io.culver.storage.NeedsBucket;
import io.culver.storage.StoreMarks;
import io.culver.storage.UnusableStoreException;
import java.util.ArrayList;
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
                                store.accountLog().create(account, Head.EMPTY);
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

            int next = SchemaMigrator.markOf(Release.latest()) + 1;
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
            new SchemaMigrator(session, fresh).migrate(Optional.empty());
            assertEquals(Optional.empty(), session.getKeyspace());
        }
    }

    /**
     * Releases 0.1 and 0.2 refuse row 4, 0.3 row 5, 0.4 row 6, 0.5 and 0.6 row 8, and 0.7 row 9.
     */
    @Test
    void eachMarkHasTheRowsThatEarlierReleasesRefuse() {
        CassandraConfig restored = SharedCassandra.config("schema_restored");
        try (Store store =
                CassandraStore.openToRestore(restored, EncryptionConfig.NONE, UUID.randomUUID())
                        .store()) {
            StoreMarks marks = store.marks();
            assertEquals(List.of(), marksOf(restored));

            marks.raiseTo(Release.V0_7);
            assertEquals(List.of(8, 2_001, 2_002), marksOf(restored));
            assertEquals(Release.V0_7, marks.release());

            marks.raiseTo(Release.V0_8);
            marks.raiseTo(Release.V0_7);
            assertEquals(List.of(4, 5, 6, 8, 9, 2_001, 2_002), marksOf(restored));
            assertEquals(Release.V0_8, marks.release());
            assertFalse(marks.isSite() || store.parcels().needsBucket().isSet());

            marks.markAsSite();
            marks.lowerTo(Release.V0_7);
            assertEquals(List.of(5, 8, 2_001, 2_002), marksOf(restored));
            assertEquals(Release.V0_7, marks.release());
            assertTrue(marks.isSite());
        }
    }

    @Test
    void aNewKeyspaceIsFinalizedAndStaysShutAfterAReturnFromTheBucket() {
        CassandraConfig fresh = SharedCassandra.config("schema_finalized");
        try (Store store = SharedCassandra.open(fresh)) {
            assertEquals(Release.latest(), store.marks().release());
            store.marks().raiseTo(Release.OLDEST_NEIGHBOUR);
            NeedsBucket bucket = store.parcels().needsBucket();

            bucket.set(true);
            assertTrue(bucket.isSet());
            bucket.set(false);

            assertFalse(bucket.isSet());
            assertTrue(marksOf(fresh).contains(SchemaMigrator.NEEDS_BUCKET));
        }
    }

    /** As a backup does. */
    @Test
    void openingAKeyspaceSetsNoMark() {
        CassandraConfig earlier = SharedCassandra.config("schema_unmarked");
        SharedCassandra.open(earlier).close();
        try (CqlSession session = SharedCassandra.connect(earlier)) {
            marksOf(earlier)
                    .forEach(it ->
                            session.execute(
                                    "DELETE FROM schema_version WHERE version = ? IF EXISTS", it));
        }

        SharedCassandra.open(earlier).close();

        assertEquals(List.of(), marksOf(earlier));
    }

    private static List<Integer> marksOf(CassandraConfig config) {
        return versionsOf(config).stream()
                .filter(it -> (it > SchemaMigrator.FILES.size() && it < 1_000) || it / 1_000 == 2)
                .toList();
    }

    private static List<Integer> versionsOf(CassandraConfig config) {
        try (CqlSession session = SharedCassandra.connect(config)) {
            return new SchemaVersionTable(session, new Keyspace(config.keyspace())).list();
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
            SharedCassandra.open(own.with(own.access(), new AcceptedRisks(true, false))).close();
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
            store.marks().markHolds();
            store.messages().slimMetas().orElseThrow().mark().set(false);
        }
        try (var store = SharedCassandra.open(marked)) {
            assertTrue(
                    store.messages().slimMetas().orElseThrow().mark().isSet(),
                    "0.4 looks for this row");
        }
    }
}
