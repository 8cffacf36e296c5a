package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.culver.storage.NeedsBucket;
import java.util.UUID;

/** A row of {@code schema_version} for which earlier versions refuse the keyspace. */
public final class VersionMark implements NeedsBucket {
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

    public static VersionMark ofSite(CqlClient client) {
        return new VersionMark(client, SchemaMigrator.IS_SITE);
    }

    /** Versions 0.3 and 0.4 would sweep, and each of them looks for one row only. */
    public static void markHolds(CqlClient client) {
        ofHolds(client).set(true);
        ofSlimMetas(client).set(true);
        ofSite(client).set(true);
    }

    /** Each earlier version looks only for the row after the last one that it knows. */
    public static void markEncrypted(CqlClient client) {
        markHolds(client);
        new VersionMark(client, SchemaMigrator.NEEDS_07).set(true);
    }

    public static VersionMark ofHolds(CqlClient client) {
        return new VersionMark(client, SchemaMigrator.HAS_HOLDS);
    }

    @Override
    public boolean isSet() {
        return client.row(SimpleStatement.newInstance(SELECT, version).setIdempotent(true))
                .isPresent();
    }

    @Override
    public void set(boolean isNeeded) {
        if (!isNeeded && version == SchemaMigrator.HAS_SLIM_METAS && ofHolds(client).isSet()) {
            return;
        }
        SimpleStatement change =
                isNeeded
                        ? SimpleStatement.newInstance(INSERT, version, new UUID(0, 0))
                        : SimpleStatement.newInstance(DELETE, version);
        var _ = client.conditionally(change).isApplied(); // if not, it was so already
    }
}
