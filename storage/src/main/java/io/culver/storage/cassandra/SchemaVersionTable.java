package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Table {@code schema_version}: the schema files that were applied, and by which process. Written
 * conditionally only and read at LOCAL_SERIAL.
 */
final class SchemaVersionTable {
    private static final String SELECT =
            """
            SELECT runner, done FROM schema_version WHERE version = ?
            """;
    private static final String BEGIN =
            """
            INSERT INTO schema_version (version, runner, done) VALUES (?, ?, false) IF NOT EXISTS
            """;
    private static final String TAKE_OVER =
            """
            UPDATE schema_version SET runner = ? WHERE version = ? IF runner = ? AND done = false
            """;
    private static final String FINISH =
            """
            UPDATE schema_version SET done = true WHERE version = ? IF runner = ?
            """;

    private static final String DELETE =
            """
            DELETE FROM schema_version WHERE version = ? IF runner = ?
            """;
    private static final String LIST =
            """
            SELECT version FROM schema_version
            """;

    /** Timeout of statements, including schema changes, which take longer than usual requests. */
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final CqlSession session;
    private final Keyspace keyspace;

    SchemaVersionTable(CqlSession session, Keyspace keyspace) {
        this.session = session;
        this.keyspace = keyspace;
    }

    /** The process that applies or applied a version. */
    record Work(UUID runner, boolean isDone) {}

    /**
     * Creates the table. Its id is derived from the keyspace's name: so processes that create it at
     * the same time create the same table.
     */
    ResultSet create() {
        byte[] name = ("culver/" + keyspace.name()).getBytes(StandardCharsets.UTF_8);
        return run(
                """
                CREATE TABLE IF NOT EXISTS schema_version (
                  version int PRIMARY KEY, runner uuid, done boolean
                ) WITH ID = %s AND read_repair = 'BLOCKING'
                """
                        .formatted(UUID.nameUUIDFromBytes(name)));
    }

    Optional<Work> find(int version) {
        return Optional.ofNullable(Answers.execute(session, select(keyspace, version)).one())
                .map(SchemaVersionTable::work);
    }

    /** Whether Culver has used the keyspace, or a restore into it has begun. */
    boolean hasAny() {
        try {
            return find(1).isPresent() || find(SchemaMigrator.RESTORING).isPresent();
        } catch (InvalidQueryException _) {
            return false; // there is no such keyspace or table
        }
    }

    /** Whether the keyspace was created, with its marks, and is no unfinished restore. */
    boolean isInUse() {
        return hasAny()
                && find(1).filter(Work::isDone).isPresent()
                && find(SchemaMigrator.RESTORING).isEmpty();
    }

    static SimpleStatement select(Keyspace keyspace, int version) {
        return SimpleStatement.newInstance(keyspace.qualify(SELECT), version)
                .setConsistencyLevel(ConsistencyLevel.LOCAL_SERIAL)
                .setTimeout(TIMEOUT)
                .setIdempotent(true);
    }

    /** Claims a version for this process. Returns false if another one has. */
    boolean begin(int version, UUID runner) {
        return run(BEGIN, version, runner).wasApplied();
    }

    /** Claims a version of a process that seems to have died. Returns whether it succeeded. */
    boolean takeOver(int version, UUID gone, UUID runner) {
        return run(TAKE_OVER, runner, version, gone).wasApplied();
    }

    /** Records that the version is applied, unless another process has claimed it meanwhile. */
    void finish(int version, UUID runner) {
        run(FINISH, version, runner);
    }

    /** Deletes the record of a version, if this runner has it. */
    void delete(int version, UUID runner) {
        run(DELETE, version, runner);
    }

    /** All recorded versions, ascending. */
    List<Integer> list() {
        return run(LIST).all().stream().map(row -> row.getInt("version")).sorted().toList();
    }

    private ResultSet run(String cql, Object... values) {
        return Answers.execute(
                session,
                SimpleStatement.newInstance(keyspace.qualify(cql), values).setTimeout(TIMEOUT));
    }

    private static Work work(Row row) {
        return new Work(Columns.uuid(row, "runner"), row.getBoolean("done"));
    }
}
