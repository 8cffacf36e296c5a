package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import io.culver.mailbox.store.Store;
import io.culver.model.MailException;
import io.culver.storage.Compaction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
            new SchemaMigrator(session, config).migrate(Optional.empty());
            assertEquals(List.of("SizeTiered", "Unified"), strategies(session, config));
        }
    }

    @Test
    void theTablesOfEarlierVersionsAreNamedAndTuned() {
        CassandraConfig config = SharedCassandra.config("compaction_own");
        try (Store store = SharedCassandra.open(config);
                CqlSession session = SharedCassandra.connect(config)) {
            Compaction compaction = store.disk().compaction().orElseThrow();
            assertEquals(List.of(), compaction.findUntuned());
            Map.of(
                            "blob_chunk",
                            "'UnifiedCompactionStrategy', 'scaling_parameters': 'L4'",
                            "sort_keys",
                            "'SizeTieredCompactionStrategy'",
                            "slim_meta",
                            "'LeveledCompactionStrategy'")
                    .forEach((table, it) ->
                            session.execute(
                                    "ALTER TABLE %s WITH compaction = {'class': %s}"
                                            .formatted(table, it)));

            assertEquals(List.of("blob_chunk", "sort_keys"), compaction.findUntuned());
            compaction.findUntuned().forEach(compaction::tune);

            assertEquals(List.of(), compaction.findUntuned());
            MailException refusal =
                    assertThrows(MailException.class, () -> compaction.tune("absent"));
            assertTrue(
                    String.valueOf(refusal.getMessage()).contains("can run: ALTER TABLE"),
                    refusal::toString);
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
