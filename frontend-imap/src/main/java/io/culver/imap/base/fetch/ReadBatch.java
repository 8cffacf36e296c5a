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
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private final KeptContents kept;

    /** Is held while the batch that is read may have large messages. */
    private final Lease lease = TransferClient.current().leaseForSpeed();

    /** Null until an item has read outside the batch. */
    private @Nullable Single single;

    ReadBatch(OpenMailbox mailbox, FetchCache cache, KeptContents kept) {
        this.kept = kept;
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

        long octets() {
            return spans.stream().mapToLong(Span::length).sum();
        }

        boolean isLarge() {
            return octets() > FrontendLimits.BUFFERED_MESSAGE;
        }

        Stream<ContentRange> ranges() {
            return spans.stream().map(span -> new ContentRange(message.row().email(), span));
        }
    }

    /** Ends a call whose large messages have lost their lease. */
    private static final class SlowClient extends RuntimeException {
        private static final long serialVersionUID = 1;

        SlowClient() {
            super(null, null, false, false);
        }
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
        var read = new PendingRead(message, spans);
        // Other items may read a large span in parts, which would not find it.
        boolean isPlainDownload = spans.size() == 1 && message.meta().isEmpty();
        long most =
                isPlainDownload ? FrontendLimits.LEASED_MESSAGE : FrontendLimits.BUFFERED_MESSAGE;
        boolean fits =
                !spans.isEmpty()
                        && read.octets() <= most
                        && described + size <= FrontendLimits.DESCRIBED_MESSAGES
                        && ranges + spans.size() <= FrontendLimits.READ_RANGES;
        if (fits) {
            described += size;
            ranges += spans.size();
            pending.add(read);
        }
        return fits;
    }

    /**
     * Reads the batch or its beginning, and passes on each message as soon as its octets have
     * arrived. A large message that is alone, or gets no lease, is passed on unread.
     *
     * @throws MailException if a message cannot be read. That message is dropped from the batch;
     *     those after it are still pending.
     */
    void read(Consumer<FetchedMessage> consumer) {
        ranges = 0;
        described = 0;
        boolean takesLarge = leaseLargest();
        List<ContentRange> all =
                pending.stream()
                        .takeWhile(it -> takesLarge || !it.isLarge())
                        .flatMap(PendingRead::ranges)
                        .toList();
        if (all.isEmpty()) {
            consumer.accept(pending.removeFirst().message());
            return;
        }
        try {
            mailbox.read(
                    all, (index, piece, isLast) -> take(all.get(index), piece, isLast, consumer));
        } catch (MailException failure) {
            pending.poll();
            throw failure;
        } catch (SlowClient _) {
            // The rest is still pending.
        } finally {
            freeLarge();
            current.clear();
        }
    }

    private boolean leaseLargest() {
        long largest = pending.stream().mapToLong(PendingRead::octets).max().orElse(0);
        return pending.size() > 1
                && largest > FrontendLimits.BUFFERED_MESSAGE
                && lease.hold(largest);
    }

    private void freeLarge() {
        current.keySet().removeIf(it -> it.span().length() > FrontendLimits.BUFFERED_MESSAGE);
        lease.close();
    }

    private void take(
            ContentRange range, byte[] piece, boolean isLast, Consumer<FetchedMessage> consumer) {
        PendingRead next = pending.getFirst();
        current.computeIfAbsent(range, _ -> new ArrayList<>()).add(piece);
        if (isLast && current.size() == next.spans().size()) {
            pending.removeFirst();
            boolean hadLease = !lease.isEmpty();
            TransferClient.current().write(() -> consumer.accept(next.message()), this::freeLarge);
            current.clear();
            if (hadLease && lease.isEmpty()) {
                throw new SlowClient();
            }
        }
    }

    /** Passes on octets in pieces: those that are here, or else by a separate call. */
    void read(MessageRow row, Span span, Consumer<byte[]> consumer) {
        Optional<byte[]> early = kept.read(row, span);
        if (early.isPresent()) {
            consumer.accept(early.get());
            return;
        }
        var range = new ContentRange(row.email(), span);
        if (current.containsKey(range)) {
            passOn(range, consumer);
        } else if (NearbyReads.isShort(span)) {
            consumer.accept(single(row).reads.read(span));
        } else {
            mailbox.read(List.of(range), (_, piece, _) -> consumer.accept(piece));
        }
    }

    /** The pieces may be freed meanwhile, so it holds on to none of them. */
    private void passOn(ContentRange range, Consumer<byte[]> consumer) {
        long sent = 0;
        for (int i = 0; i < piecesOf(range).size(); i++) {
            byte[] piece = piecesOf(range).get(i);
            consumer.accept(piece);
            sent += piece.length;
        }
        Span rest = range.span().slice(sent, Long.MAX_VALUE);
        if (!current.containsKey(range) && rest.length() > 0) {
            mailbox.read(
                    List.of(new ContentRange(range.email(), rest)),
                    (_, piece, _) -> consumer.accept(piece));
        }
    }

    private List<byte[]> piecesOf(ContentRange range) {
        return current.getOrDefault(range, List.of());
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
}
