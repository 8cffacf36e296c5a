package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.util.Objects;
import java.util.UUID;

/**
 * Table {@code home}, which a restore does not load. Row 0 has the data centre in which all
 * accounts are written, and row 1 the random id of the store; {@link HomeNotes} has the others. A
 * table of their own would keep earlier versions from taking backups.
 */
final class HomeTable {
    private static final String SELECT =
            """
            SELECT datacenter FROM home WHERE id = 0
            """;
    private static final String INSERT =
            """
            INSERT INTO home (id, datacenter) VALUES (0, ?) IF NOT EXISTS
            """;

    private static final String SELECT_ID =
            """
            SELECT datacenter FROM home WHERE id = 1
            """;

    private static final String INSERT_ID =
            """
            INSERT INTO home (id, datacenter) VALUES (1, ?) IF NOT EXISTS
            """;

    private final CqlSession session;
    private final Keyspace keyspace;

    HomeTable(CqlSession session, Keyspace keyspace) {
        this.session = session;
        this.keyspace = keyspace;
    }

    /**
     * Returns the home, which becomes {@code datacenter} if there is none yet. That is decided by a
     * majority of the replicas in all data centres, as each one by itself could choose another.
     * Afterwards the local replicas are enough, because the row does not change.
     */
    String findOrClaim(String datacenter) {
        Row home = Answers.execute(session, statement(SELECT)).one();
        if (home != null) {
            return Columns.text(home, "datacenter");
        }
        ResultSet claim =
                Answers.execute(
                        session,
                        statement(INSERT, datacenter)
                                .setConsistencyLevel(ConsistencyLevel.QUORUM)
                                .setSerialConsistencyLevel(ConsistencyLevel.SERIAL));
        return claim.wasApplied()
                ? datacenter
                : Columns.text(Objects.requireNonNull(claim.one()), "datacenter");
    }

    /** Returns the id of the store, which gets one if it has none yet. */
    UUID findOrCreateId() {
        Row stored = Answers.execute(session, statement(SELECT_ID)).one();
        if (stored == null) {
            UUID id = UUID.randomUUID();
            ResultSet claim = Answers.execute(session, statement(INSERT_ID, id.toString()));
            if (claim.wasApplied()) {
                return id;
            }
            stored = Objects.requireNonNull(claim.one());
        }
        return UUID.fromString(Columns.text(stored, "datacenter"));
    }

    private SimpleStatement statement(String cql, Object... values) {
        return SimpleStatement.newInstance(keyspace.qualify(cql), values)
                .setTimeout(SchemaVersionTable.TIMEOUT);
    }
}
