package io.culver.mailbox.contents;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import io.culver.runtime.Parallel;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * Fetches the chunks of one call's large messages a few at a time. Reads begin only when a chunk is
 * taken, so a slow client holds no more chunks than a fast one. Not thread-safe.
 */
final class ChunksAhead {
    private final BlobStore blobs;
    private final AccountId account;
    private final ExecutorService threads;
    private final List<ContentRange> ranges;
    private final Map<EmailId, Blob> large = new HashMap<>();
    private final Map<Chunk, Future<Octets>> begun = new HashMap<>();

    ChunksAhead(
            BlobStore blobs,
            AccountId account,
            ExecutorService threads,
            List<ContentRange> ranges) {
        this.account = account;
        this.blobs = blobs;
        this.threads = threads;
        this.ranges = ranges;
    }

    private record Chunk(EmailId email, BlobId blob, int index) {}

    /** Reads ahead in this message from now on, if it has several chunks. */
    void add(EmailId email, Blob blob) {
        if (blob.size().octets() > MailboxLimits.CHUNK_OCTETS) {
            large.put(email, blob);
        }
    }

    /** Whether {@link #take} returns the chunks of this message. */
    boolean contains(EmailId email) {
        return large.containsKey(email);
    }

    /**
     * Returns a chunk as it is stored, and begins to read those after it. A read that failed is
     * reported when its chunk is taken.
     *
     * @param range the index of a range whose message was added
     * @param atOnce the most chunks in memory, with this one
     */
    Octets take(int range, int index, int atOnce) {
        SequencedSet<Chunk> next = next(range, index, atOnce);
        begun.keySet().retainAll(next);
        Chunk wanted = next.removeFirst();
        for (Chunk chunk : next) {
            begun.computeIfAbsent(chunk, _ -> Parallel.begin(threads, () -> get(chunk)));
        }
        Future<Octets> read = begun.remove(wanted);
        return read == null ? get(wanted) : Reads.await(read);
    }

    private Octets get(Chunk chunk) {
        return blobs.get(account, chunk.email, chunk.blob, chunk.index);
    }

    /** This chunk and those that the ranges need after it, up to a message that was not added. */
    private SequencedSet<Chunk> next(int first, int index, int most) {
        SequencedSet<Chunk> next = new LinkedHashSet<>();
        long from = (long) index * MailboxLimits.CHUNK_OCTETS;
        for (int i = first; i < ranges.size() && next.size() < most; i++) {
            ContentRange range = ranges.get(i);
            Blob blob = large.get(range.email());
            if (blob == null) {
                break;
            }
            long end = Math.min(range.span().end(), blob.size().octets());
            long at = i == first ? from : range.span().offset();
            while (at < end && next.size() < most) {
                int chunk = Math.toIntExact(at / MailboxLimits.CHUNK_OCTETS);
                next.add(new Chunk(range.email(), blob.id(), chunk));
                at = (chunk + 1L) * MailboxLimits.CHUNK_OCTETS;
            }
        }
        return next;
    }
}
