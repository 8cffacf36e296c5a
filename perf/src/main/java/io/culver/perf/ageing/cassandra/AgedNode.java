package io.culver.perf.ageing.cassandra;

import static io.culver.testkit.Eventually.eventually;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.Management;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** A Cassandra node in which rows can be planted. */
public final class AgedNode implements AutoCloseable {
    private static final String EXECUTOR =
            "type=ThreadPools,path=internal,scope=CompactionExecutor,name=";

    private final CassandraProcess process;
    private final CqlSession session;

    public AgedNode() {
        var setting =
                new NodeSetting(
                        CommitLogSync.PERIODIC,
                        Map.of("compaction_throughput", "0MiB/s", "initial_token", "0"),
                        NodeSetting.BRIEF);
        process = CassandraNode.ring(1, _ -> setting.managed(List.of())).getFirst();
        session =
                CqlSession.builder()
                        .addContactPoint(address())
                        .withLocalDatacenter(process.datacenter())
                        .withConfigLoader(
                                DriverConfigLoader.programmaticBuilder()
                                        .withDuration(
                                                DefaultDriverOption.REQUEST_TIMEOUT,
                                                Duration.ofMinutes(1))
                                        .withBoolean(
                                                DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                                        .build())
                        .build();
    }

    public InetSocketAddress address() {
        return process.contactPoint();
    }

    CqlSession session() {
        return session;
    }

    Management manage() throws IOException {
        return process.manage();
    }

    Row row(String query) {
        return Objects.requireNonNull(session.execute(query).one());
    }

    void plant(String statement, Stream<List<?>> values) {
        PreparedStatement prepared = session.prepare(statement);
        values.map(it -> session.executeAsync(prepared.bind(it.toArray())).toCompletableFuture())
                .gather(Gatherers.windowFixed(128))
                .forEach(some -> some.forEach(CompletableFuture::join));
    }

    /**
     * Flushes, and waits for the compactions that Cassandra begins by itself. Each submits the next
     * as it ends.
     */
    static void settle(Management node, String keyspace) throws IOException {
        node.flush(keyspace);
        for (int checks = 0; checks < 2; checks++) {
            eventually(() ->
                    node.metric(EXECUTOR + "PendingTasks", "Value")
                                    + node.metric(EXECUTOR + "ActiveTasks", "Value")
                            == 0);
        }
    }

    public void flush(String keyspace) throws IOException {
        try (Management node = manage()) {
            node.flush(keyspace);
        }
    }

    /**
     * Restarts with a peer that is down and owns one token. That range has no quorum, and no row.
     */
    public void loseOneToken() {
        Row own = row("SELECT release_version, schema_version FROM system.local");
        session.execute(
                """
                INSERT INTO system.peers_v2 (peer, peer_port, native_address, native_port, data_center, rack, host_id, release_version,
                  schema_version, tokens) VALUES ('127.0.0.1', ?, '127.0.0.1', ?, ?, 'rack1', uuid(), ?, ?, {'1'})
                """,
                ReservedPort.next(),
                ReservedPort.next(),
                process.datacenter(),
                Objects.requireNonNull(own.getString(0)),
                Objects.requireNonNull(own.getUuid(1)));
        session.close();
        process.stop();
        process.restart();
    }

    @Override
    public void close() {
        session.close();
        process.close();
    }
}
