package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.datastax.oss.driver.api.core.CqlSession;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The compaction of the tables with mail. */
class MailCompactionIT {
    private static final List<String> MAIL = List.of("blob_chunk", "message_meta");

    @Test
    void isUnifiedInNewKeyspacesAndNeverChangedLater() {
        CassandraConfig config = SharedCassandra.config("compaction_new");
        SharedCassandra.open(config).close();
        try (CqlSession session = new Connector(config).connectToChangeTheSchema()) {
            assertEquals(List.of("Unified", "Unified"), strategies(session, config));

            session.execute(
                    "ALTER TABLE compaction_new.blob_chunk"
                            + " WITH compaction = {'class': 'SizeTieredCompactionStrategy'}");
            // The first file is applied again, as after a process died in it.
            session.execute(
                    "DELETE FROM compaction_new.schema_version WHERE version = 1 IF EXISTS");
            new SchemaMigrator(session, config).migrate();
            assertEquals(List.of("SizeTiered", "Unified"), strategies(session, config));
        }
    }

    @Test
    void isLeftToADefaultThatTheOperatorHasChosen() {
        CassandraConfig config = SharedCassandra.config("compaction_own");
        try (CqlSession session = new Connector(config).connectToChangeTheSchema()) {
            session.execute(
                    "CREATE KEYSPACE compaction_own WITH replication ="
                            + " {'class': 'NetworkTopologyStrategy', 'replication_factor': 1}");
            session.execute(
                    "CREATE TABLE compaction_own.schema_version (version int PRIMARY KEY)"
                            + " WITH compaction = {'class': 'LeveledCompactionStrategy'}");
            String create = "CREATE TABLE IF NOT EXISTS blob_chunk (id int PRIMARY KEY)";
            assertEquals(create, new MailCompaction(session, config.keyspace()).addTo(create));
        }
    }

    private static List<String> strategies(CqlSession session, CassandraConfig config) {
        String select =
                "SELECT compaction FROM system_schema.tables"
                        + " WHERE keyspace_name = ? AND table_name = ?";
        return MAIL.stream()
                .map(table -> session.execute(select, config.keyspace(), table).one())
                .map(row -> Objects.requireNonNull(row).getFormattedContents())
                .map(options -> options.replaceAll(".*\\.(\\w+)CompactionStrategy.*", "$1"))
                .toList();
    }
}
