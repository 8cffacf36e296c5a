package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.culver.perf.server.CqlProxy;
import io.culver.testkit.Eventually;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Is in this module to share the Cassandra node of {@link ScaleIT}. */
@Proof
class CqlProxyIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void countsStatementsPagesAndRowsAndHoldsRequestsBack() throws IOException {
        CassandraNode node = CassandraNode.shared();
        try (CqlProxy proxy = CqlProxy.before(node.contactPoint());
                CqlSession session = connect(proxy, node)) {
            session.execute(
                    "CREATE KEYSPACE proxied WITH replication ="
                            + " {'class': 'SimpleStrategy', 'replication_factor': 1}");
            session.execute("CREATE TABLE proxied.note (id int PRIMARY KEY, words list<text>)");
            var insert = session.prepare("INSERT INTO proxied.note (id) VALUES (?)");
            var list = session.prepare("SELECT id, words FROM proxied.note");
            assertEquals("none", proxy.traffic().text());

            session.execute(insert.bind(1));
            session.execute(
                    BatchStatement.newInstance(BatchType.UNLOGGED, insert.bind(2), insert.bind(3)));
            assertEquals(3, session.execute(list.bind().setPageSize(2)).all().size());
            session.execute(SimpleStatement.newInstance("SELECT * FROM proxied.note"));

            assertEquals("note 5", proxy.traffic().text());
            assertEquals(6, proxy.traffic().of("note").rows());

            proxy.delay(Duration.ofHours(1));
            var held = session.executeAsync(insert.bind(4)).toCompletableFuture();
            Eventually.eventually(() -> proxy.traffic().text().equals("note 6"));
            proxy.delay(Duration.ZERO);
            assertEquals(3, session.execute(list.bind()).all().size());
            assertFalse(held.isDone());
            assertTrue(proxy.traffic().total().octets() > 0);

            assertEquals(0, proxy.takeCosts().serialReads());
            var one = session.prepare("SELECT id FROM proxied.note WHERE id = 1");
            session.execute(one.bind().setConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL));
            assertEquals(1, proxy.takeCosts().serialReads());
            var _ = session.forceCloseAsync(); // close() would wait for the held request
        }
    }

    private static CqlSession connect(CqlProxy proxy, CassandraNode node) {
        return CqlSession.builder()
                .addContactPoint(proxy.address())
                .withLocalDatacenter(node.datacenter())
                .withConfigLoader(
                        DriverConfigLoader.programmaticBuilder()
                                .withString(DefaultDriverOption.PROTOCOL_VERSION, "V4")
                                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                                .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, PATIENCE)
                                .withDuration(
                                        DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, PATIENCE)
                                .build())
                .build();
    }
}
