package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Release;
import io.culver.storage.NeedsBucket;
import java.util.Optional;
import java.util.UUID;

/**
 * A row of {@code schema_version} for which earlier versions refuse the keyspace. As a
 * <em>fence</em>, the row only does that, and counts as not set.
 */
public final class VersionMark implements NeedsBucket {
    private static final String SELECT =
            """
            SELECT runner FROM schema_version WHERE version = ?
            """;

    private static final String INSERT =
            """
            INSERT INTO schema_version (version, runner, done) VALUES (?, ?, true) IF NOT EXISTS
            """;

    private static final String UPDATE =
            """
            UPDATE schema_version SET runner = ? WHERE version = ? IF EXISTS
            """;

    private static final String DELETE =
            """
            DELETE FROM schema_version WHERE version = ? IF EXISTS
            """;

    private static final String DELETE_FENCE =
            """
            DELETE FROM schema_version WHERE version = ? IF runner = ?
            """;

    private static final UUID SET = new UUID(0, 0);
    private static final UUID FENCE = new UUID(0, 1);

    private final CqlClient client;
    private final int version;

    VersionMark(CqlClient client, int version) {
        this.client = client;
        this.version = version;
    }

    public static VersionMark ofBucket(CqlClient client) {
        return new VersionMark(client, SchemaMigrator.NEEDS_BUCKET);
    }

    public static VersionMark ofSlimMetas(CqlClient client) {
        return new VersionMark(client, SchemaMigrator.HAS_SLIM_METAS);
    }

    @Override
    public boolean isSet() {
        return runner().filter(it -> !it.equals(FENCE)).isPresent();
    }

    @Override
    public void set(boolean isNeeded) {
        if (!isNeeded) {
            unset();
        } else if (!isSet() && !change(INSERT, version, SET)) {
            change(UPDATE, SET, version);
        }
    }

    private void unset() {
        var marks = new KeyspaceMarks(client, Optional.empty());
        if (version == SchemaMigrator.HAS_SLIM_METAS && marks.hasHolds()) {
            return;
        }
        if (Release.V0_7.isBefore(marks.release())) {
            change(UPDATE, FENCE, version);
        } else {
            delete();
        }
    }

    void delete() {
        change(DELETE, version);
    }

    /** A row that is set stays so. */
    void fence() {
        if (runner().isEmpty()) {
            change(INSERT, version, FENCE);
        }
    }

    void removeFence() {
        change(DELETE_FENCE, version, FENCE);
    }

    private Optional<UUID> runner() {
        return client.row(SimpleStatement.newInstance(SELECT, version).setIdempotent(true))
                .map(row -> Columns.uuid(row, "runner"));
    }

    /** Returns false if the row was not as the statement expects. */
    @CanIgnoreReturnValue
    private boolean change(String cql, Object... values) {
        return client.conditionally(SimpleStatement.newInstance(cql, values)).isApplied();
    }
}
