package io.culver.imap.grpc;

import com.google.protobuf.ByteString;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.OpenMailbox;
import io.culver.model.ContentRange;
import io.culver.model.MailboxId;
import io.culver.model.Span;
import io.culver.proto.OctetsCodec;
import io.culver.proto.StructureCodec;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import java.util.List;

/**
 * Tracks which octets of the requested ranges have arrived, so that a retry requests only the rest.
 */
final class UnreadRanges {
    private final ByteString account;
    private final MailboxId mailbox;
    private final List<ContentRange> ranges;

    /** The range that is arriving, and how many of its octets have arrived. */
    private int current;

    private long received;

    /** The first range of the last request: the indexes in the response are relative to it. */
    private int first;

    /**
     * Where the last request has cut a range: its index, or -1, and the octets of it that have then
     * arrived.
     */
    private int cut = -1;

    private long cutAt;

    UnreadRanges(ByteString account, MailboxId mailbox, List<ContentRange> ranges) {
        this.account = account;
        this.mailbox = mailbox;
        this.ranges = ranges;
    }

    boolean isDone() {
        return current == ranges.size();
    }

    /** The octets that have not arrived, but at most this many. */
    long octets(long most) {
        long octets = -received;
        for (int i = current; i < ranges.size() && octets < most; i++) {
            octets += Math.min(ranges.get(i).span().length(), most + received);
        }
        return Math.min(octets, most);
    }

    /** Requests all the rest. */
    ReadRequest request() {
        return request(false);
    }

    /**
     * Requests up to the end of a chunk of the store, or as many small ranges as would fill one.
     * The node decodes it: a stored chunk would stay in memory beside its octets, which doubles
     * what a slow client holds.
     */
    ReadRequest requestPiece() {
        return request(true);
    }

    private ReadRequest request(boolean isPiece) {
        first = current;
        cut = -1;
        ReadRequest.Builder request =
                ReadRequest.newBuilder()
                        .setAccountId(account)
                        .setMailboxId(mailbox.value())
                        .setTakesChunks(!isPiece);
        long room = FrontendLimits.READ_PIECE;
        for (int i = first; i < ranges.size() && cut < 0; i++) {
            Span span = ranges.get(i).span();
            long skipped = i == first ? received : 0;
            long offset = span.offset() + skipped;
            long length = span.length() - skipped;
            if (isPiece && length > room) {
                if (i > first) {
                    break;
                }
                length = room - offset % room;
                cut = i;
                cutAt = skipped + length;
            }
            room -= length;
            request.addStretches(
                    ReadRequest.Stretch.newBuilder()
                            .setEmailId(ranges.get(i).email().value())
                            .setSpan(StructureCodec.encode(new Span(offset, length))));
        }
        return request.build();
    }

    void accept(ReadResponse response, OpenMailbox.Pieces pieces) {
        for (ReadResponse.Piece piece : response.getPiecesList()) {
            int index = first + piece.getIndex();
            byte[] octets = OctetsCodec.decode(piece.getOctets(), piece.getChunk());
            // A message that ends before the cut ends its range, too.
            boolean isAtCut = index == cut && received + octets.length == cutAt;
            boolean isLast = piece.getLast() && !isAtCut;
            pieces.accept(index, octets, isLast);
            received = isLast ? 0 : received + octets.length;
            current = isLast ? index + 1 : index;
        }
    }
}
