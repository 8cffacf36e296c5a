package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.mailbox.codec.meta.Blob;
import io.culver.model.BlobId;
import io.culver.model.Octets;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Table {@code blob_chunk}: the octets of messages and of search index files, written once. A
 * partition has up to 64 chunks, at most about 8 MiB. All statements at LOCAL_QUORUM.
 */
final class BlobChunkTable {
    private static final String INSERT =
            """
            INSERT INTO blob_chunk (blob_id, part, chunk, octets)
            VALUES (:blob, :part, :chunk, :octets)
            """;
    private static final String SELECT =
            """
            SELECT blob_id, octets FROM blob_chunk WHERE blob_id = :blob AND part = :part AND chunk = :chunk
            """;
    private static final String DELETE =
            """
            DELETE FROM blob_chunk WHERE blob_id = :blob AND part = :part AND chunk < :chunk
            """;

    private static final int PART_CHUNKS = 64;

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement select;
    private final PreparedStatement delete;

    BlobChunkTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT);
        select = client.prepare(SELECT);
        delete = client.prepare(DELETE);
    }

    void insert(BlobId blob, int chunk, Octets octets) {
        client.row(
                of(insert, blob, chunk / PART_CHUNKS, chunk)
                        .setByteBuffer("octets", octets.asReadOnlyBuffer()));
    }

    Optional<Octets> select(BlobId blob, int chunk) {
        return client.row(of(select, blob, chunk / PART_CHUNKS, chunk))
                .map(row -> Columns.octets(row, "octets"));
    }

    /** The first chunks of these blobs, as far as they exist. */
    Map<BlobId, Octets> selectFirst(Collection<BlobId> blobs) {
        Map<BlobId, Octets> found = HashMap.newHashMap(blobs.size());
        for (Row row : client.all(blobs.stream().map(blob -> of(select, blob, 0, 0)).toList())) {
            found.put(new BlobId(Columns.uuid(row, "blob_id")), Columns.octets(row, "octets"));
        }
        return found;
    }

    /** Deletes the chunks below {@code chunks}, with one range delete per partition. */
    void delete(BlobId blob, int chunks) {
        client.all(deletions(blob, chunks).toList());
    }

    void deleteAll(Collection<Blob> blobs) {
        client.all(blobs.stream().flatMap(it -> deletions(it.id(), it.chunks())).toList());
    }

    private Stream<BoundStatement> deletions(BlobId blob, int chunks) {
        return IntStream.range(0, Math.ceilDiv(chunks, PART_CHUNKS))
                .mapToObj(part -> of(delete, blob, part, chunks));
    }

    private static BoundStatement of(
            PreparedStatement statement, BlobId blob, int part, int chunk) {
        return statement
                .bind()
                .setUuid("blob", blob.value())
                .setInt("part", part)
                .setInt("chunk", chunk)
                .setIdempotent(true);
    }
}
