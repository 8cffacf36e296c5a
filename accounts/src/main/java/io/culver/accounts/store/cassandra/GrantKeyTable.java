package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.accounts.store.GrantKey;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Table {@code grant_key}: the few keys that sign grants. */
final class GrantKeyTable {
    private static final String INSERT =
            """
            INSERT INTO grant_key (key_id, created_at, public_key, private_key)
            VALUES (:id, :created, :public, :private)
            """;
    private static final String DELETE =
            """
            DELETE FROM grant_key WHERE key_id = :id
            """;
    private static final String LIST =
            """
            SELECT key_id, created_at, public_key, private_key FROM grant_key
            """;

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement delete;
    private final PreparedStatement list;
    private final PreparedStatement find;

    GrantKeyTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT);
        delete = client.prepare(DELETE);
        list = client.prepare(LIST);
        find = client.prepare(LIST + " WHERE key_id = :id");
    }

    void insert(GrantKey key) {
        client.row(
                insert.bind()
                        .setUuid("id", key.id())
                        .setInstant("created", key.created())
                        .setByteBuffer("public", key.publicKey().asReadOnlyBuffer())
                        .setByteBuffer("private", key.privateKey().asReadOnlyBuffer())
                        .setIdempotent(true));
    }

    void delete(UUID id) {
        client.row(delete.bind().setUuid("id", id).setIdempotent(true));
    }

    Optional<GrantKey> find(UUID id) {
        return client.row(find.bind().setUuid("id", id).setIdempotent(true))
                .map(GrantKeyTable::key);
    }

    List<GrantKey> list() {
        return client.rows(list.bind().setIdempotent(true)).stream()
                .map(GrantKeyTable::key)
                .toList();
    }

    private static GrantKey key(Row row) {
        return new GrantKey(
                Columns.uuid(row, "key_id"),
                Columns.instant(row, "created_at"),
                Columns.octets(row, "public_key"),
                Columns.octets(row, "private_key"));
    }
}
