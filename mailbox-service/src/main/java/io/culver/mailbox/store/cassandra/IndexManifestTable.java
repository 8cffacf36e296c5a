package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.model.AccountId;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.util.Optional;
import java.util.UUID;

/**
 * Table {@code index_manifest}: one partition per account. Written conditionally only and read at
 * LOCAL_SERIAL, so that manifests are linearizable.
 */
final class IndexManifestTable implements IndexManifests {
    private static final String SWAP =
            """
            UPDATE index_manifest SET version = :next, manifest = :manifest
            WHERE account_id = :account IF version = :expected
            """;
    private static final String DELETE =
            """
            DELETE FROM index_manifest WHERE account_id = :account IF version = :expected
            """;
    private static final String SELECT =
            """
            SELECT version, manifest FROM index_manifest WHERE account_id = :account
            """;

    private final CqlClient client;
    private final PreparedStatement swap;
    private final PreparedStatement delete;
    private final PreparedStatement select;

    IndexManifestTable(CqlClient client) {
        this.client = client;
        swap = client.prepare(SWAP);
        delete = client.prepare(DELETE);
        select = client.prepare(SELECT);
    }

    @Override
    public Optional<IndexManifest> find(AccountId account) {
        return read(account, ConsistencyLevel.LOCAL_SERIAL);
    }

    /** A serial read would leave a promise, which each repair must settle. */
    @Override
    public Optional<IndexManifest> findQuickly(AccountId account) {
        return read(account, ConsistencyLevel.LOCAL_QUORUM);
    }

    private Optional<IndexManifest> read(AccountId account, ConsistencyLevel level) {
        return client.row(
                        select.bind()
                                .setUuid("account", account.value())
                                .setConsistencyLevel(level)
                                .setIdempotent(true))
                .map(row ->
                        new IndexManifest(
                                Columns.uuid(row, "version"), Columns.octets(row, "manifest")));
    }

    /** If there is no row, the condition that the version is null holds. */
    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, IndexManifest next) {
        CallSizes.checkManifest(next);
        BoundStatement bound =
                swap.bind()
                        .setUuid("account", account.value())
                        .setUuid("next", next.version())
                        .setByteBuffer("manifest", next.octets().asReadOnlyBuffer())
                        .setToNull("expected");
        return client.conditionally(
                        expected.isPresent() ? bound.setUuid("expected", expected.get()) : bound)
                .isApplied();
    }

    @Override
    public boolean delete(AccountId account, UUID expected) {
        return client.conditionally(
                        delete.bind()
                                .setUuid("account", account.value())
                                .setUuid("expected", expected))
                .isApplied();
    }
}
