package io.culver.perf.scale.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.accounts.store.PasswordHash;
import io.culver.testkit.cassandra.CassandraNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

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
        write(
                keyspace,
                "INSERT INTO %s.login (login, account_id, password_hash) VALUES (?, ?, ?)",
                count,
                it -> List.of("absent" + it + "@example.org", id(it), PasswordHash.NONE.phc()));
    }

    /** The same, each with an empty log. */
    public void addEmptyAccounts(String keyspace, int count) {
        write(
                keyspace,
                "INSERT INTO %s.account_log (account_id, seq, head_seq, floor_seq, status, format) VALUES (?, ?, 0, 0, 0, 1)",
                count,
                it -> List.of(id(it), Long.MAX_VALUE));
        addLogins(keyspace, count);
    }

    private static UUID id(int number) {
        return UUID.nameUUIDFromBytes(("absent" + number).getBytes(StandardCharsets.US_ASCII));
    }

    /** Adds rows to the registry. The function returns section, name and value. */
    public void addRows(String keyspace, int count, IntFunction<List<String>> rows) {
        write(
                keyspace,
                "INSERT INTO %s.registry (section, name, value) VALUES (?, ?, textAsBlob(?))",
                count,
                rows);
    }

    /**
     * Runs a statement many times.
     *
     * @param statement with {@code %s} for the keyspace
     */
    public void write(
            String keyspace, String statement, int count, IntFunction<? extends List<?>> values) {
        PreparedStatement prepared = session.prepare(statement.replace("%s", keyspace));
        session.execute("ALTER KEYSPACE " + keyspace + " WITH durable_writes = false"); // for speed
        for (int first = 0; first < count; first += BATCH_ROWS) {
            var batch = BatchStatement.builder(BatchType.UNLOGGED);
            for (int i = first; i < Math.min(count, first + BATCH_ROWS); i++) {
                batch.addStatement(prepared.bind(values.apply(i).toArray()));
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

    /** The number of rows in a section of the registry. */
    public int rows(String keyspace, String section) {
        return session.execute(
                        "SELECT name FROM " + keyspace + ".registry WHERE section = ?", section)
                .all()
                .size();
    }

    /** The options of compression of each table, by its name. */
    public Map<String, Map<String, String>> compression(String keyspace) {
        Map<String, Map<String, String>> tables = new TreeMap<>();
        String select =
                "SELECT table_name, compression FROM system_schema.tables WHERE keyspace_name = ?";
        for (var row : session.execute(select, keyspace)) {
            tables.put(
                    Objects.requireNonNull(row.getString(0)),
                    Objects.requireNonNull(row.getMap(1, String.class, String.class)));
        }
        return tables;
    }

    /** Sets how much of a table is compressed together, and keeps its compressor. */
    public void setChunkLength(String keyspace, String table, int kibibytes) {
        var options = new TreeMap<>(Objects.requireNonNull(compression(keyspace).get(table)));
        options.put("chunk_length_in_kb", Integer.toString(kibibytes));
        String text =
                options.entrySet().stream()
                        .map(it -> "'%s': '%s'".formatted(it.getKey(), it.getValue()))
                        .collect(Collectors.joining(", "));
        session.execute(
                "ALTER TABLE %s.%s WITH compression = {%s}".formatted(keyspace, table, text));
    }

    public void drop(String keyspace) {
        session.execute("DROP KEYSPACE IF EXISTS " + keyspace);
    }

    @Override
    public void close() {
        session.close();
    }
}
