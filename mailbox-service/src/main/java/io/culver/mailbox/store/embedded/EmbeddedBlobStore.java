package io.culver.mailbox.store.embedded;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.ChunkChecksum;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.RowKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The octets of messages in RocksDB, with the key {@code blob chunk}. Writes are not synchronous:
 * the next append to an account's log makes them durable.
 */
final class EmbeddedBlobStore extends BlobRows {
    private final Database database;
    private final SmallMessages small;

    EmbeddedBlobStore(Database database) {
        this.database = database;
        this.small = new SmallMessages(database);
    }

    @Override
    public boolean compresses(int octets) {
        return octets <= Database.SMALL_CHUNK_OCTETS;
    }

    @Override
    public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
        CallSizes.checkChunk(octets);
        database.admitted().requireRoom(octets.shared().length);
        database.putUnsynced(ColumnFamily.CHUNK, key(blob, chunk), octets.shared());
    }

    @Override
    public Octets getUnencrypted(BlobId blob, int chunk) {
        return getQuickly(blob, chunk)
                .or(() -> database.get(ColumnFamily.CHUNK, key(blob, chunk)))
                .map(Octets::wrap)
                .orElseThrow(() ->
                        new MailException(
                                MailError.NO_SUCH_MESSAGE, "The message no longer exists"));
    }

    @Override
    protected Map<BlobId, Octets> beginnings(Collection<BlobId> blobs) {
        Map<BlobId, Octets> found = HashMap.newHashMap(blobs.size());
        List<BlobId> rest = new ArrayList<>();
        for (BlobId blob : blobs) {
            getQuickly(blob, 0)
                    .ifPresentOrElse(it -> found.put(blob, Octets.wrap(it)), () -> rest.add(blob));
        }
        var rows =
                database.getReadable(
                                ColumnFamily.CHUNK, rest.stream().map(it -> key(it, 0)).toList())
                        .iterator();
        for (BlobId blob : rest) {
            rows.next().ifPresent(row -> found.put(blob, Octets.wrap(row)));
        }
        return found;
    }

    /** Looks in both places, as stores keep their rows when they are upgraded. */
    @Override
    public Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> messages) {
        Map<EmailId, Octets> byEmail = small.readable(account, messages.keySet());
        Map<BlobId, Octets> found = HashMap.newHashMap(messages.size());
        Map<BlobId, EmailId> rest = new HashMap<>();
        messages.forEach((email, blob) -> {
            Octets chunk = byEmail.get(email);
            if (chunk == null) {
                rest.put(blob.id(), email);
            } else {
                found.put(blob.id(), chunk);
            }
        });
        if (!rest.isEmpty()) {
            found.putAll(beginnings(rest.keySet()));
            rest.keySet().removeIf(found::containsKey);
            rest.forEach((blob, email) ->
                    small.readAlone(account, email).ifPresent(it -> found.put(blob, it)));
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

    @Override
    public void deleteOctets(AccountId account, Map<EmailId, Blob> messages) {
        database.deleteUnsynced(
                ColumnFamily.CHUNK,
                messages.values().stream().mapToInt(Blob::chunks).sum(),
                batch ->
                        messages.forEach((email, blob) -> {
                            SmallMessages.delete(account, email, batch);
                            for (int chunk = 0; chunk < blob.chunks(); chunk++) {
                                batch.delete(ColumnFamily.CHUNK, key(blob.id(), chunk));
                            }
                        }));
    }

    private Optional<byte[]> getQuickly(BlobId blob, int chunk) {
        return database.getUnchecked(ColumnFamily.CHUNK, key(blob, chunk))
                .filter(it -> ChunkChecksum.isRight(blob, chunk, it));
    }

    private static byte[] key(BlobId blob, int chunk) {
        return RowKeys.of(blob.value(), chunk);
    }
}
