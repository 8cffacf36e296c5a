package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.Version;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.runtime.WritePermit;
import io.culver.storage.Compaction;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the compaction of the tables with mail. Only an operator changes existing tables, as all
 * nodes then rewrite them at once. ADR 0046
 */
final class MailCompaction implements Compaction {
    /**
     * Levels end at 0.4, 1.6, 6, 25 and 99 GiB, and the last has all the rest. So each 99 GiB of
     * writes carry all deletions to the oldest rows.
     */
    private static final String UNIFIED =
            "{'class': 'UnifiedCompactionStrategy', 'scaling_parameters': 'T4, T4, L4, L4, L4, L1000',"
                    + " 'flush_size_override': '128MiB'}";

    private static final String LEVELED = "{'class': 'LeveledCompactionStrategy'}";
    private static final String PRESENT =
            """
            SELECT table_name, compaction FROM system_schema.tables WHERE keyspace_name = ?
            """;
    private static final Pattern MAIL_TABLE =
            Pattern.compile("(?s)CREATE TABLE IF NOT EXISTS (" + String.join("|", TABLES) + ") .*");

    /** The first major version with unified compaction. */
    private static final int FIRST_MAJOR = 5;

    private final CqlSession session;
    private final String keyspace;

    MailCompaction(CqlSession session, String keyspace) {
        this.session = session;
        this.keyspace = keyspace;
    }

    /** A statement of a schema file, with the compaction if it creates a table with mail. */
    String addTo(String statement) {
        return MAIL_TABLE.matcher(statement).matches()
                ? statement + " AND compaction = " + options()
                : statement;
    }

    private String options() {
        return session.getMetadata().getNodes().values().stream()
                        .map(Node::getCassandraVersion)
                        .allMatch(MailCompaction::hasUnified)
                ? UNIFIED
                : LEVELED;
    }

    private static boolean hasUnified(@Nullable Version version) {
        return version != null && version.getMajor() >= FIRST_MAJOR;
    }

    @Override
    public List<String> findUntuned() {
        return run(SimpleStatement.newInstance(PRESENT, keyspace)).stream()
                .filter(it -> !isTuned(it))
                .map(it -> Columns.text(it, "table_name"))
                .filter(TABLES::contains)
                .toList();
    }

    /** Also accepts an operator's own levels, if the last one has no end in practice. */
    private static boolean isTuned(Row table) {
        Map<String, String> options =
                Objects.requireNonNull(table.getMap("compaction", String.class, String.class));
        return options.getOrDefault("class", "").endsWith("LeveledCompactionStrategy")
                || options.getOrDefault("scaling_parameters", "").strip().matches(".*L[0-9]{3,}");
    }

    @Override
    public void tune(String table) {
        WritePermit.current().require();
        WritePermit.current().noteWrite();
        run(
                SimpleStatement.newInstance(
                        "ALTER TABLE %s.%s WITH compaction = %s"
                                .formatted(keyspace, table, options())));
    }

    @CanIgnoreReturnValue
    private List<Row> run(SimpleStatement statement) {
        try {
            return Answers.execute(session, statement.setTimeout(SchemaVersionTable.TIMEOUT)).all();
        } catch (RuntimeException failure) {
            // The session with telemetry is a proxy, which wraps the driver's exceptions.
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof QueryValidationException) {
                    throw new MailException(
                            MailError.CANNOT,
                            "Cassandra refuses: %s. Its administrator can run: %s;"
                                    .formatted(cause.getMessage(), statement.getQuery()));
                }
            }
            throw CqlClient.unavailable();
        }
    }
}
