package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.culver.storage.NeedsBucket;
import java.util.UUID;

/** The row of {@code schema_version} for which versions without buckets refuse the keyspace. */
public final class NeedsBucketRow implements NeedsBucket {
    private static final String SELECT =
            """
            SELECT done FROM schema_version WHERE version = ?
            """;

    private static final String INSERT =
            """
            INSERT INTO schema_version (version, runner, done) VALUES (?, ?, true) IF NOT EXISTS
            """;

    private static final String DELETE =
            """
            DELETE FROM schema_version WHERE version = ? IF EXISTS
            """;

    private final CqlClient client;

    public NeedsBucketRow(CqlClient client) {
        this.client = client;
    }

    @Override
    public boolean isSet() {
        return client.row(
                        SimpleStatement.newInstance(SELECT, SchemaMigrator.NEEDS_BUCKET)
                                .setIdempotent(true))
                .isPresent();
    }

    @Override
    public void set(boolean isNeeded) {
        SimpleStatement change =
                isNeeded
                        ? SimpleStatement.newInstance(
                                INSERT, SchemaMigrator.NEEDS_BUCKET, new UUID(0, 0))
                        : SimpleStatement.newInstance(DELETE, SchemaMigrator.NEEDS_BUCKET);
        var _ = client.conditionally(change).isApplied(); // if not, it was so already
    }
}
