package io.culver.imap.base.fetch;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.FetchItem;
import io.culver.imap.store.OpenMailbox;
import io.culver.mime.DecodedPart;
import io.culver.mime.TransferEncoding;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageRow;
import io.culver.model.Span;
import io.culver.model.email.NearbyReads;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects messages whose octets must be read, and reads them in one call. For small messages, a
 * call for each would take longer than reading them.
 */
final class ReadBatch {

    private final OpenMailbox mailbox;
    private final FetchCache cache;
    private final Deque<PendingRead> pending = new ArrayDeque<>();

    /** The number of ranges that the pending messages read. */
    private int ranges;

    /** The total size of the pending messages that hold metadata. */
    private long described;

    /** The octets of the message that is written now, in pieces. */
    private final Map<ContentRange, List<byte[]>> current = new HashMap<>();

    /** Whole messages that came with their rows. */
    private final Map<EmailId, byte[]> kept = new HashMap<>();

    /** Null until an item has read outside the batch. */
    private @Nullable Single single;

    ReadBatch(OpenMailbox mailbox, FetchCache cache) {
        this.mailbox = mailbox;
        this.cache = cache;
    }

    /** What the items of one message have read outside the batch. */
    private static final class Single {
        final MessageRow row;
        final NearbyReads reads;
        long unsent;

        Single(MessageRow row, NearbyReads reads) {
            this.row = row;
            this.reads = reads;
        }
    }

    /**
     * @param spans what to read of the message, without duplicates
     */
    private record PendingRead(FetchedMessage message, List<Span> spans) {
        private PendingRead {
            spans = List.copyOf(spans);
        }

        Stream<ContentRange> ranges() {
            return spans.stream().map(span -> new ContentRange(message.row().email(), span));
        }
    }

    /** Keeps a whole message, which need not be read then. */
    void keep(EmailId email, byte[] message) {
        kept.put(email, message);
    }

    boolean isKept(EmailId email) {
        return kept.containsKey(email);
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /**
     * Adds a message. Returns false if the batch is full, if the message is too large for any
     * batch, or if there is nothing to read.
     */
    boolean add(FetchedMessage message, List<Span> spans) {
        long size = message.meta().isPresent() ? message.row().size().octets() : 0;
        boolean fits =
                !spans.isEmpty()
                        && spans.stream().mapToLong(Span::length).sum()
                                <= FrontendLimits.BUFFERED_MESSAGE
                        && described + size <= FrontendLimits.DESCRIBED_MESSAGES
                        && ranges + spans.size() <= FrontendLimits.READ_RANGES;
        if (fits) {
            described += size;
            ranges += spans.size();
            pending.add(new PendingRead(message, spans));
        }
        return fits;
    }

    /**
     * Reads the batch, and passes on each message as soon as its octets have arrived.
     *
     * @throws MailException if a message cannot be read. That message is dropped from the batch;
     *     those after it are still pending.
     */
    void read(Consumer<FetchedMessage> consumer) {
        List<ContentRange> all = pending.stream().flatMap(PendingRead::ranges).toList();
        ranges = 0;
        described = 0;
        try {
            mailbox.read(
                    all, (index, piece, isLast) -> take(all.get(index), piece, isLast, consumer));
        } catch (MailException failure) {
            pending.poll();
            current.clear();
            throw failure;
        }
    }

    private void take(
            ContentRange range, byte[] piece, boolean isLast, Consumer<FetchedMessage> consumer) {
        PendingRead next = pending.getFirst();
        current.computeIfAbsent(range, _ -> new ArrayList<>()).add(piece);
        if (isLast && current.size() == next.spans().size()) {
            pending.removeFirst();
            consumer.accept(next.message());
            current.clear();
        }
    }

    /** Passes on octets in pieces: those that are here, or else by a separate call. */
    void read(MessageRow row, Span span, Consumer<byte[]> consumer) {
        byte[] message = kept.get(row.email());
        if (message != null) {
            consumer.accept(part(message, span));
            return;
        }
        var range = new ContentRange(row.email(), span);
        List<byte[]> pieces = current.get(range);
        if (pieces != null) {
            pieces.forEach(consumer);
        } else if (NearbyReads.isShort(span)) {
            consumer.accept(single(row).reads.read(span));
        } else {
            mailbox.read(List.of(range), (_, piece, _) -> consumer.accept(piece));
        }
    }

    private Single single(MessageRow row) {
        if (single == null || !single.row.uid().equals(row.uid())) {
            single =
                    new Single(
                            row,
                            new NearbyReads(
                                    row.size().octets(),
                                    it -> whole(new ContentRange(row.email(), it))));
        }
        return single;
    }

    private byte[] whole(ContentRange range) {
        var octets = new ByteArrayOutputStream();
        mailbox.read(List.of(range), (_, piece, _) -> octets.writeBytes(piece));
        return octets.toByteArray();
    }

    DecodedPart decoded(EmailId email, TransferEncoding encoding, Span body) {
        return cache.part(mailbox.account().id(), email, encoding, body);
    }

    /** See {@link FetchItem.Message#countUnsent}. */
    void countUnsent(MessageRow row, long octets) {
        Single message = single(row);
        message.unsent += octets;
        if (message.unsent > FrontendLimits.UNSENT_READS + 16 * row.size().octets()) {
            throw new MailException(
                    MailError.LIMIT, "The items read the same octets too often: request fewer");
        }
    }

    private static byte[] part(byte[] message, Span span) {
        int first = (int) Math.min(span.offset(), message.length);
        int end = (int) Math.min(span.end(), message.length);
        return end - first == message.length ? message : Arrays.copyOfRange(message, first, end);
    }
}
