package io.culver.mailbox.ingest;

import io.culver.mailbox.store.ChunkChecksum;
import io.culver.model.BlobId;
import io.culver.model.Octets;
import io.culver.proto.chunk.ChunkCodec;
import org.jspecify.annotations.Nullable;

/**
 * A stored chunk whose checksum is right. It is decoded only if its octets are needed, as front
 * ends take whole chunks as they are stored. Not thread-safe.
 */
public final class IntactChunk {
    private final Octets stored;
    private final int length;

    /** Null until it is needed. */
    private @Nullable Octets plain;

    private IntactChunk(Octets stored) {
        this.stored = stored;
        length = ChunkCodec.length(stored.shared());
    }

    /** Fails with {@code CORRUPTION} if the chunk is damaged, or of another place. */
    static IntactChunk of(BlobId blob, int chunk, Octets stored) {
        if (!ChunkChecksum.isRight(blob, chunk, stored.shared())) {
            throw ChunkCodec.damaged();
        }
        return new IntactChunk(stored);
    }

    /** Fails with {@code CORRUPTION} if the chunk has another length. */
    IntactChunk withLength(int expected) {
        if (length != expected) {
            throw ChunkCodec.damaged();
        }
        return this;
    }

    public Octets stored() {
        return stored;
    }

    /** The size of {@link #plain}. */
    int length() {
        return length;
    }

    public Octets plain() {
        if (plain == null) {
            plain = Octets.wrap(ChunkCodec.decode(stored.shared()));
        }
        return plain;
    }
}
