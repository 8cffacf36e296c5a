package io.culver.mailbox.ingest;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.runtime.Parallel;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** Stores files of search indexes in chunks, as messages are. */
public final class FileChunks {
    private final BlobStore blobs;
    private final Executor threads;

    /**
     * Stores files in this blob store.
     *
     * @param threads for concurrent reads and writes
     */
    public FileChunks(BlobStore blobs, Executor threads) {
        this.blobs = blobs;
        this.threads = threads;
    }

    /**
     * Writes a piece of a file: whole chunks, or the end of the file. Fails with {@code INVALID} if
     * the piece does not begin at a chunk boundary.
     */
    public void write(AccountId account, BlobId blob, long offset, Octets piece) {
        if (offset < 0 || offset % MailboxLimits.CHUNK_OCTETS != 0) {
            throw new MailException(MailError.INVALID, "A piece must begin at a chunk");
        }
        var writes = new PendingWrites(threads);
        ByteBuffer octets = piece.asReadOnlyBuffer();
        int chunk = Math.toIntExact(offset / MailboxLimits.CHUNK_OCTETS);
        while (octets.hasRemaining()) {
            byte[] plain = new byte[Math.min(octets.remaining(), MailboxLimits.CHUNK_OCTETS)];
            octets.get(plain);
            int index = chunk++;
            writes.begin(() ->
                    blobs.put(
                            account,
                            blob,
                            index,
                            ChunkFormat.encode(blob, index, plain, plain.length)));
        }
        writes.await();
        writes.throwFailure();
    }

    /**
     * Passes a file to the sink, in pieces of at most {@link MailboxLimits#CHUNK_OCTETS}, and
     * prefetches a few chunks. Can fail with {@code NO_SUCH_MESSAGE} or {@code CORRUPTION}.
     */
    public void read(AccountId account, BlobId blob, DataSize size, Consumer<Octets> sink) {
        Deque<Future<byte[]>> ahead = new ArrayDeque<>();
        int count = count(size);
        for (int next = 0; next < count || !ahead.isEmpty(); ) {
            while (next < count && ahead.size() < MailboxLimits.CHUNKS_AHEAD) {
                int index = next++;
                ahead.add(Parallel.begin(threads, () -> chunk(account, blob, size, index)));
            }
            sink.accept(Octets.wrap(Parallel.await(ahead.remove())));
        }
    }

    /** Reads one chunk. Fails like {@link #read}, or with {@code INVALID} if none begins there. */
    public Octets readChunk(AccountId account, BlobId blob, DataSize size, long offset) {
        requireChunkAt(size, offset);
        return Octets.wrap(
                chunk(account, blob, size, Math.toIntExact(offset / MailboxLimits.CHUNK_OCTETS)));
    }

    /** Fails with {@code INVALID} unless a chunk of a file of this size begins at the offset. */
    public static void requireChunkAt(DataSize size, long offset) {
        if (offset < 0 || offset >= size.octets() || offset % MailboxLimits.CHUNK_OCTETS != 0) {
            throw new MailException(MailError.INVALID, "No chunk begins at this offset");
        }
    }

    private byte[] chunk(AccountId account, BlobId blob, DataSize size, int index) {
        long start = (long) index * MailboxLimits.CHUNK_OCTETS;
        int length = (int) Math.min(size.octets() - start, MailboxLimits.CHUNK_OCTETS);
        return ChunkFormat.decode(blob, index, blobs.get(account, blob, index), length);
    }

    /** Deletes a file; succeeds if it does not exist. */
    public void delete(BlobId blob, DataSize size) {
        blobs.delete(blob, count(size));
    }

    private static int count(DataSize size) {
        return Math.toIntExact(Math.ceilDiv(size.octets(), (long) MailboxLimits.CHUNK_OCTETS));
    }
}
