package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.CallSizes;
import io.culver.model.BlobId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.RowKeys;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The octets of messages in RocksDB, with the key {@code blob chunk}. Writes are not synchronous:
 * the next append to an account's log makes them durable.
 */
final class EmbeddedBlobStore implements BlobStore {
    private final Database database;

    EmbeddedBlobStore(Database database) {
        this.database = database;
    }

    @Override
    public boolean compresses(int octets) {
        return octets <= Database.SMALL_CHUNK_OCTETS;
    }

    @Override
    public void put(BlobId blob, int chunk, Octets octets) {
        CallSizes.checkChunk(octets);
        database.putUnsynced(ColumnFamily.CHUNK, key(blob, chunk), octets.toArray());
    }

    @Override
    public Octets get(BlobId blob, int chunk) {
        return database.get(ColumnFamily.CHUNK, key(blob, chunk))
                .map(Octets::wrap)
                .orElseThrow(() ->
                        new MailException(
                                MailError.NO_SUCH_MESSAGE, "The message no longer exists"));
    }

    @Override
    public Map<BlobId, Octets> beginnings(Collection<BlobId> blobs) {
        Map<BlobId, Octets> found = HashMap.newHashMap(blobs.size());
        var rows =
                database.getReadable(
                                ColumnFamily.CHUNK, blobs.stream().map(it -> key(it, 0)).toList())
                        .iterator();
        for (BlobId blob : blobs) {
            rows.next().ifPresent(row -> found.put(blob, Octets.wrap(row)));
        }
        return found;
    }

    @Override
    public void delete(BlobId blob, int chunks) {
        database.deleteUnsynced(
                ColumnFamily.CHUNK,
                chunks,
                batch -> {
                    for (int chunk = 0; chunk < chunks; chunk++) {
                        batch.delete(ColumnFamily.CHUNK, key(blob, chunk));
                    }
                });
    }

    private static byte[] key(BlobId blob, int chunk) {
        return RowKeys.of(blob.value(), chunk);
    }
}
