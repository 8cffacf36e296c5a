package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.Version;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.metadata.Node;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Chooses unified compaction for the tables with mail when they are created (ADR 0046). Existing
 * tables are never changed: Cassandra might rewrite them on all nodes at once.
 */
final class MailCompaction {
    private static final String OF_VERSIONS =
            """
            SELECT compaction FROM system_schema.tables WHERE keyspace_name = ? AND table_name = 'schema_version'
            """;

    private static final Pattern MAIL_TABLE =
            Pattern.compile(
                    "(?s)CREATE TABLE IF NOT EXISTS (blob_chunk|message_meta|slim_meta) .*");

    private static final String UNIFIED =
            " AND compaction = {'class': 'UnifiedCompactionStrategy', 'scaling_parameters': 'T4'}";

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
        boolean isChosen =
                MAIL_TABLE.matcher(statement).matches()
                        && session.getMetadata().getNodes().values().stream()
                                .map(Node::getCassandraVersion)
                                .allMatch(MailCompaction::hasUnified)
                        && isDefaultSizeTiered();
        return isChosen ? statement + UNIFIED : statement;
    }

    private static boolean hasUnified(@Nullable Version version) {
        return version != null && version.getMajor() >= FIRST_MAJOR;
    }

    /**
     * Otherwise the operator has set {@code default_compaction}, which the table of versions got
     * when it was created.
     */
    private boolean isDefaultSizeTiered() {
        Row row = session.execute(OF_VERSIONS, keyspace).one();
        Map<String, String> options =
                row == null ? null : row.getMap("compaction", String.class, String.class);
        return Objects.requireNonNullElse(options, Map.<String, String>of())
                .getOrDefault("class", "")
                .endsWith("SizeTieredCompactionStrategy");
    }
}
