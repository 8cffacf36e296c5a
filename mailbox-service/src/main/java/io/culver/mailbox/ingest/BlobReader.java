package io.culver.mailbox.ingest;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.ingest.Beginnings.Beginning;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.BlobStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import io.culver.model.Span;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads ranges of an account's stored messages. Caches the last chunk, as ranges of one message are
 * often read one after the other. Not thread-safe.
 */
public final class BlobReader {
    private final BlobStore blobs;
    private final AccountId account;

    /** The chunk read last; null before the first one. */
    private @Nullable Chunk last;

    private SequencedMap<EmailId, Blob> expected = new LinkedHashMap<>();
    private Beginnings beginnings = Beginnings.NONE;

    public BlobReader(BlobStore blobs, AccountId account) {
        this.blobs = blobs;
        this.account = account;
    }

    /**
     * Announces the messages to be read next, in this order, so that their first chunks are fetched
     * in batches instead of one round trip each.
     */
    public void expect(SequencedMap<EmailId, Blob> next) {
        expected = next;
    }

    /**
     * Passes the octets of a range to the sink, in pieces of at most {@link
     * MailboxLimits#CHUNK_OCTETS}. Octets beyond the end of the message are left out. An empty
     * range results in one empty piece.
     */
    public void read(EmailId email, Blob blob, Span range, Sink sink) {
        read(blob, range, index -> stored(email, blob, index), sink);
    }

    /** Returns a range in one piece. */
    public Octets readAll(EmailId email, Blob blob, Span range) {
        var octets = new ByteArrayOutputStream();
        read(email, blob, range, (piece, _) -> octets.writeBytes(piece.toArray()));
        return Octets.wrap(octets.toByteArray());
    }

    /**
     * As {@link #read(EmailId, Blob, Span, Sink)}, for a caller that fetches the chunks.
     *
     * @param stored returns the chunk with an index as it is stored
     */
    public void read(Blob blob, Span range, IntFunction<Octets> stored, Sink sink) {
        long size = blob.size().octets();
        long at = Math.min(range.offset(), size);
        long end = at + Math.min(range.length(), size - at);
        if (at == end) {
            sink.accept(Octets.EMPTY, true);
        }
        while (at < end) {
            long index = at / MailboxLimits.CHUNK_OCTETS;
            long start = index * MailboxLimits.CHUNK_OCTETS;
            IntactChunk chunk = chunk(blob, Math.toIntExact(index), stored);
            int from = Math.toIntExact(at - start);
            int to = Math.toIntExact(Math.min(end - start, chunk.length()));
            at = start + to;
            if (to - from == chunk.length()) {
                sink.acceptWhole(chunk, at == end);
            } else {
                sink.accept(
                        Octets.wrap(Arrays.copyOfRange(chunk.plain().shared(), from, to)),
                        at == end);
            }
        }
    }

    /** Reads the next messages from these chunks, as far as they are among them. */
    public void use(Beginnings fetched) {
        beginnings = fetched;
    }

    /**
     * Reads the first chunk of a message whose size is unknown, which {@link #use} has received.
     * Returns where its octets are if it has no other chunk, as most messages. Returns empty if the
     * chunk does not exist or there may be more; then the caller must find out the size first.
     */
    public Optional<Blob> readSingleChunk(EmailId email) {
        Optional<Beginning> beginning = beginnings.of(email);
        if (beginning.isEmpty()) {
            return Optional.empty();
        }
        BlobId id = beginning.get().blob();
        IntactChunk first = IntactChunk.of(id, 0, beginning.get().stored());
        last = new Chunk(id, 0, first);
        return first.length() < MailboxLimits.CHUNK_OCTETS
                ? Optional.of(new Blob(id, new DataSize(first.length())))
                : Optional.empty();
    }

    private IntactChunk chunk(Blob blob, int index, IntFunction<Octets> stored) {
        Chunk known = last;
        if (known != null && known.blob.equals(blob.id()) && known.index == index) {
            return known.octets;
        }
        long start = (long) index * MailboxLimits.CHUNK_OCTETS;
        long length = Math.min(blob.size().octets() - start, MailboxLimits.CHUNK_OCTETS);
        IntactChunk octets =
                IntactChunk.of(blob.id(), index, stored.apply(index))
                        .withLength(Math.toIntExact(length));
        last = new Chunk(blob.id(), index, octets);
        return octets;
    }

    private Octets stored(EmailId email, Blob blob, int index) {
        if (index > 0) {
            return blobs.get(account, email, blob.id(), index);
        }
        if (!beginnings.contains(email)) {
            beginnings = Beginnings.fetch(blobs, account, from(email, blob), Long.MAX_VALUE);
        }
        return beginnings
                .of(email)
                .map(Beginning::stored)
                .orElseGet(() -> blobs.get(account, email, blob.id(), 0));
    }

    /** The first message and the announced ones after it, as many as fit into a batch. */
    private SequencedMap<EmailId, Blob> from(EmailId first, Blob blob) {
        SequencedMap<EmailId, Blob> together = new LinkedHashMap<>(Map.of(first, blob));
        long octets = MailboxLimits.CHUNK_OCTETS;
        for (Map.Entry<EmailId, Blob> next : after(first)) {
            octets += Math.min(next.getValue().size().octets(), MailboxLimits.CHUNK_OCTETS);
            if (octets > MailboxLimits.BEGINNINGS_OCTETS) {
                break;
            }
            together.put(next.getKey(), next.getValue());
        }
        return together;
    }

    private List<Map.Entry<EmailId, Blob>> after(EmailId first) {
        return expected.entrySet().stream()
                .dropWhile(it -> !it.getKey().equals(first))
                .skip(1)
                .limit(MailboxLimits.BEGINNINGS - 1)
                .toList();
    }

    /** Receives the pieces of a range in order. */
    @FunctionalInterface
    public interface Sink {
        void accept(Octets piece, boolean isLast);

        /** Receives a piece that is a whole chunk. */
        default void acceptWhole(IntactChunk chunk, boolean isLast) {
            accept(chunk.plain(), isLast);
        }
    }

    private record Chunk(BlobId blob, int index, IntactChunk octets) {}
}
