package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.Management;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.proof.Proof;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A restore loads files in any order, so an old tombstone may be compacted before the row that it
 * deletes arrives.
 */
@Proof
class KeptTombstonesIT {
    private static final List<String> TABLES = List.of("kept", "usual", "released");

    @Test
    void aDeletedRowReturnsUnlessTombstonesAreKept() throws Exception {
        NodeSetting setting = NodeSetting.of(CommitLogSync.BATCH).managed(List.of());
        try (CassandraProcess node = CassandraNode.ring(1, _ -> setting).getFirst()) {
            CassandraConfig config = SharedCassandra.config(node, "restored");
            try (CqlSession session = connect(node);
                    var survey = new ClusterSurvey(config);
                    Management management = node.manage()) {
                session.execute(
                        "CREATE KEYSPACE restored WITH replication = {'class': 'NetworkTopologyStrategy', 'replication_factor': 1}");
                inEachTable(session, "CREATE TABLE restored.%s (id int PRIMARY KEY)");
                survey.keepTombstones(List.of("kept", "released"), true);
                survey.keepTombstones(List.of("released"), false);

                inEachTable(session, "DELETE FROM restored.%s USING TIMESTAMP 2 WHERE id = 1");
                management.flush("restored");
                management.nodetool("compact restored");
                inEachTable(session, "INSERT INTO restored.%s (id) VALUES (1) USING TIMESTAMP 1");
                assertEquals(List.of("usual", "released"), tablesWithRow(session));

                survey.keepTombstones(List.of("kept"), false);
                management.flush("restored");
                management.nodetool("compact restored");
                assertEquals(List.of("usual", "released"), tablesWithRow(session));
            }
        }
    }

    /** Not Culver's own session: only version 5 of the protocol lets a statement set the time. */
    private static CqlSession connect(CassandraNode node) {
        return CqlSession.builder()
                .addContactPoint(node.contactPoint())
                .withLocalDatacenter(node.datacenter())
                .withConfigLoader(
                        DriverConfigLoader.programmaticBuilder()
                                .withDuration(
                                        DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofMinutes(1))
                                .build())
                .build();
    }

    /** Runs a statement as if a month ago: {@code gc_grace_seconds} is ten days. */
    private static void inEachTable(CqlSession session, String statement) {
        int then = Math.toIntExact(Instant.now().minus(Duration.ofDays(30)).getEpochSecond());
        for (String table : TABLES) {
            session.execute(
                    SimpleStatement.newInstance(statement.replace("%s", table))
                            .setNowInSeconds(then));
        }
    }

    private static List<String> tablesWithRow(CqlSession session) {
        return TABLES.stream()
                .filter(it -> session.execute("SELECT id FROM restored." + it).one() != null)
                .toList();
    }
}
