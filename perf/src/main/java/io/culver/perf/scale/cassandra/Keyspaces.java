package io.culver.perf.scale.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.accounts.store.PasswordHash;
import io.culver.testkit.cassandra.CassandraNode;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;

/** Reads and writes the keyspaces of a Cassandra node directly. */
public final class Keyspaces implements AutoCloseable {
    /** Below the size at which Cassandra refuses a batch. */
    private static final int BATCH_ROWS = 200;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final CqlSession session;

    public Keyspaces(CassandraNode node) {
        session =
                CqlSession.builder()
                        .addContactPoint(node.contactPoint())
                        .withLocalDatacenter(node.datacenter())
                        .withConfigLoader(
                                DriverConfigLoader.programmaticBuilder()
                                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, PATIENCE)
                                        .withDuration(
                                                DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT,
                                                PATIENCE)
                                        .withBoolean(
                                                DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                                        .withBoolean(
                                                DefaultDriverOption.REQUEST_LOG_WARNINGS, false)
                                        .withInt(
                                                DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD,
                                                0)
                                        .withInt(
                                                DefaultDriverOption
                                                        .NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD,
                                                0)
                                        .build())
                        .build();
    }

    /** Adds rows to the directory: accounts without a password and without a log. */
    public void addLogins(String keyspace, int count) {
        PreparedStatement insert =
                session.prepare(
                        "INSERT INTO %s.login (login, account_id, password_hash) VALUES (?, ?, ?)"
                                .formatted(keyspace));
        session.execute("ALTER KEYSPACE " + keyspace + " WITH durable_writes = false"); // for speed
        for (int first = 0; first < count; first += BATCH_ROWS) {
            var batch = BatchStatement.builder(BatchType.UNLOGGED);
            for (int i = first; i < Math.min(count, first + BATCH_ROWS); i++) {
                String login = "absent" + i + "@example.org";
                batch.addStatement(insert.bind(login, UUID.randomUUID(), PasswordHash.NONE.phc()));
            }
            session.execute(batch.build());
        }
        session.execute("ALTER KEYSPACE " + keyspace + " WITH durable_writes = true");
    }

    /** The stored hash of an account's password. */
    public String passwordHash(String keyspace, String login) {
        String select = "SELECT password_hash FROM %s.login WHERE login = ?".formatted(keyspace);
        var row = Objects.requireNonNull(session.execute(select, login).one());
        return Objects.requireNonNull(row.getString(0));
    }

    public void drop(String keyspace) {
        session.execute("DROP KEYSPACE IF EXISTS " + keyspace);
    }

    @Override
    public void close() {
        session.close();
    }
}
