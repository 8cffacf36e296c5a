package io.culver.mailbox.ingest;

import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.ChunkChecksum;
import io.culver.model.BlobId;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.proto.chunk.ChunkCodec;

/** Stored chunks: the output of {@link ChunkCodec}, with a {@link ChunkChecksum}. */
public final class ChunkFormat {
    private ChunkFormat() {}

    /**
     * Encodes the first {@code length} octets as chunk {@code chunk} of a blob, compressed as they
     * are.
     */
    public static Octets encode(BlobId blob, int chunk, byte[] plain, int length) {
        return ChunkChecksum.add(blob, chunk, ChunkCodec.compress(plain, length));
    }

    /** The same in the best format for a chunk of a message in this store. */
    public static Octets encodeFor(
            BlobStore store, BlobId blob, int chunk, byte[] plain, int length) {
        if (store.compresses(length)) {
            return encodePlain(blob, chunk, plain, length);
        }
        return ChunkChecksum.add(blob, chunk, ChunkCodec.compressDecoded(plain, length));
    }

    /** The same without compression. */
    public static Octets encodePlain(BlobId blob, int chunk, byte[] plain, int length) {
        return ChunkChecksum.add(blob, chunk, ChunkCodec.plain(plain, length));
    }

    /** Whether an intact chunk is not compressed. */
    public static boolean isPlain(Octets stored) {
        return stored.shared()[0] == ChunkCodec.PLAIN;
    }

    /**
     * The only chunk of a message, for a store that compresses it itself. A damaged one stays as it
     * is.
     */
    public static Octets asPlain(BlobId blob, Octets stored) {
        try {
            byte[] plain = decode(blob, 0, stored);
            return encodePlain(blob, 0, plain, plain.length);
        } catch (MailException _) {
            return stored;
        }
    }

    /**
     * Decodes a chunk. Fails with {@code CORRUPTION} if it is damaged or does not have exactly
     * {@code length} octets.
     */
    static byte[] decode(BlobId blob, int chunk, Octets stored, int length) {
        return IntactChunk.of(blob, chunk, stored).withLength(length).plain().shared();
    }

    /** Like {@link #decode(BlobId, int, Octets, int)}, for a chunk of unknown length. */
    public static byte[] decode(BlobId blob, int chunk, Octets stored) {
        return IntactChunk.of(blob, chunk, stored).plain().shared();
    }
}
