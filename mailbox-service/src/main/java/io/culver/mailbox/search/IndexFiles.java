package io.culver.mailbox.search;

import io.culver.mailbox.ingest.FileChunks;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.Octets;
import io.culver.model.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The files of index copies: large ones in a bucket if the node has one, the others in the store. A
 * blob's id says where it is.
 */
public final class IndexFiles {
    /** The first four octets of the id of a blob in a bucket. */
    private static final long IN_BUCKET = 0xB0C4_E700L;

    private final FileChunks store;
    private final Optional<LargeFiles> bucket;

    public IndexFiles(FileChunks store, Optional<LargeFiles> bucket) {
        this.store = store;
        this.bucket = bucket;
    }

    /** The id for a new file. */
    BlobId allocate(UUID random, DataSize size) {
        long high = random.getMostSignificantBits();
        if (bucket.filter(it -> it.takes(size)).isPresent()) {
            high = IN_BUCKET << Integer.SIZE | high >>> Integer.SIZE;
        } else if (high >>> Integer.SIZE == IN_BUCKET) {
            high = ~high;
        }
        return new BlobId(new UUID(high, random.getLeastSignificantBits()));
    }

    /** Whether this is the id of a file in a bucket. */
    public static boolean isInBucket(BlobId blob) {
        return blob.value().getMostSignificantBits() >>> Integer.SIZE == IN_BUCKET;
    }

    private Optional<LargeFiles> bucketOf(BlobId blob) {
        return bucket.filter(_ -> isInBucket(blob));
    }

    void write(AccountId account, BlobId blob, long offset, Octets piece) {
        bucketOf(blob)
                .ifPresentOrElse(
                        it -> it.write(account, blob, offset, piece),
                        () -> store.write(account, blob, offset, piece));
    }

    void read(AccountId account, BlobId blob, DataSize size, Consumer<Octets> sink) {
        bucketOf(blob)
                .ifPresentOrElse(
                        it -> it.read(account, blob, size, new Span(0, size.octets()), sink),
                        () -> store.read(account, blob, size, sink));
    }

    Octets readChunk(AccountId account, BlobId blob, DataSize size, long offset) {
        Optional<LargeFiles> large = bucketOf(blob);
        if (large.isEmpty()) {
            return store.readChunk(account, blob, size, offset);
        }
        FileChunks.requireChunkAt(size, offset);
        List<Octets> chunks = new ArrayList<>();
        large.get().read(account, blob, size, new Span(offset, 1), chunks::add);
        return chunks.getFirst();
    }

    /** Also for a blob in a bucket: a node without one may have received pieces of it. */
    void delete(BlobId blob, DataSize size) {
        store.delete(blob, size);
    }
}
