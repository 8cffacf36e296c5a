package io.culver.mailbox.store.memory;

import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.CallSizes;
import io.culver.model.BlobId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The octets of messages in memory. */
final class MemoryBlobStore extends BlobRows {
    private record Key(BlobId blob, int chunk) {}

    private final Map<Key, Octets> chunks = new ConcurrentHashMap<>();

    @Override
    public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
        WritePermit.use();
        CallSizes.checkChunk(octets);
        chunks.put(new Key(blob, chunk), octets);
    }

    @Override
    public Octets getUnencrypted(BlobId blob, int chunk) {
        Octets octets = chunks.get(new Key(blob, chunk));
        if (octets == null) {
            throw new MailException(MailError.NO_SUCH_MESSAGE, "The message no longer exists");
        }
        return octets;
    }

    @Override
    public void delete(BlobId blob, int chunks) {
        WritePermit.use();
        for (int chunk = 0; chunk < chunks; chunk++) {
            this.chunks.remove(new Key(blob, chunk));
        }
    }
}
