package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.mailbox.domain.ObjectId;
import io.culver.model.AccountId;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Table {@code account_object}: checkpoint objects in chunks, written once and deleted as a whole.
 * All statements at LOCAL_QUORUM.
 */
final class AccountObjectTable {
    private static final String INSERT =
            """
            INSERT INTO account_object (account_id, shard, object_id, chunk, chunks, octets)
            VALUES (:account, :shard, :object, :chunk, :chunks, :octets)
            """;
    private static final String SELECT =
            """
            SELECT chunk, chunks, octets FROM account_object
            WHERE account_id = :account AND shard = :shard AND object_id = :object
            """;
    private static final String IDS =
            """
            SELECT object_id FROM account_object
            WHERE account_id = :account AND shard = :shard
            GROUP BY object_id
            """;
    private static final String DELETE =
            """
            DELETE FROM account_object
            WHERE account_id = :account AND shard = :shard AND object_id = :object
            """;

    /** Far below Cassandra's largest mutation of 16 MiB. */
    private static final int CHUNK_BYTES = 512 * 1024;

    private static final int PAGE_ROWS = 4;

    private static final int SHARDS = 16;

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement select;
    private final PreparedStatement ids;
    private final PreparedStatement delete;

    AccountObjectTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT);
        select = client.prepare(SELECT);
        ids = client.prepare(IDS);
        delete = client.prepare(DELETE);
    }

    void insert(AccountId account, ObjectId id, ByteBuffer octets) {
        int chunks = Math.max(1, Math.ceilDiv(octets.remaining(), CHUNK_BYTES));
        client.all(
                IntStream.range(0, chunks)
                        .mapToObj(chunk ->
                                of(insert, account, id)
                                        .setInt("chunk", chunk)
                                        .setInt("chunks", chunks)
                                        .setByteBuffer("octets", slice(octets, chunk)))
                        .toList());
    }

    private static ByteBuffer slice(ByteBuffer octets, int chunk) {
        int from = chunk * CHUNK_BYTES;
        return octets.slice(from, Math.min(CHUNK_BYTES, octets.remaining() - from));
    }

    /** The chunks in order; empty if one is missing. */
    List<ByteBuffer> select(AccountId account, ObjectId id) {
        List<Row> rows = client.rows(of(select, account, id).setPageSize(PAGE_ROWS));
        boolean isWhole = !rows.isEmpty() && rows.getFirst().getInt("chunks") == rows.size();
        return isWhole
                ? rows.stream().map(row -> Columns.bytes(row, "octets")).toList()
                : List.of();
    }

    /** The ids of all objects, complete or not. */
    List<ObjectId> ids(AccountId account) {
        List<BoundStatement> shards =
                IntStream.range(0, SHARDS)
                        .mapToObj(shard ->
                                ids.bind()
                                        .setUuid("account", account.value())
                                        .setByte("shard", (byte) shard)
                                        .setIdempotent(true))
                        .toList();
        return client.all(shards).stream()
                .map(row -> new ObjectId(Columns.uuid(row, "object_id")))
                .toList();
    }

    void delete(AccountId account, Collection<ObjectId> ids) {
        client.all(ids.stream().map(id -> of(delete, account, id)).toList());
    }

    private static BoundStatement of(PreparedStatement statement, AccountId account, ObjectId id) {
        byte shard = (byte) (id.value().getMostSignificantBits() >>> 60);
        return statement
                .bind()
                .setUuid("account", account.value())
                .setByte("shard", shard)
                .setUuid("object", id.value())
                .setIdempotent(true);
    }
}
