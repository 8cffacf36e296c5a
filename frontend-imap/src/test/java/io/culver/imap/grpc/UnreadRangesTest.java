package io.culver.imap.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.imap.limits.FrontendLimits;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.Span;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnreadRangesTest {
    private final UnreadRanges unread =
            new UnreadRanges(
                    ByteString.EMPTY,
                    new MailboxId(1),
                    List.of(range(1, 0, 10), range(2, 5, 10), range(3, 0, 7)));
    private final List<String> taken = new ArrayList<>();

    /** The node is lost twice, each time in the middle of the second range. */
    @Test
    void requestsOnlyTheMissingOctetsFromTheNextNode() {
        assertEquals(List.of("1: 0+10", "2: 5+10", "3: 0+7"), requested());
        answer(0, "0123456789", true);
        answer(1, "5678", false);
        assertEquals(List.of("2: 9+6", "3: 0+7"), requested());
        answer(0, "9", false);
        assertEquals(List.of("2: 10+5", "3: 0+7"), requested());
        answer(0, "01234", true);
        assertEquals(List.of("3: 0+7"), requested());
        answer(0, "0123456", true);
        assertEquals(List.of(), requested());
        assertEquals(List.of("0 0123456789!", "1 5678", "1 9", "1 01234!", "2 0123456!"), taken);
    }

    @Test
    void onlyAPieceComesDecoded() {
        assertTrue(unread.request().getTakesChunks());
        assertFalse(unread.requestPiece().getTakesChunks());
    }

    private void answer(int index, String octets, boolean isLast) {
        var piece =
                ReadResponse.Piece.newBuilder()
                        .setIndex(index)
                        .setOctets(ByteString.copyFromUtf8(octets))
                        .setLast(isLast);
        unread.accept(
                ReadResponse.newBuilder().addPieces(piece).build(),
                (at, read, last) ->
                        taken.add(
                                at
                                        + " "
                                        + ByteString.copyFrom(read).toStringUtf8()
                                        + (last ? "!" : "")));
    }

    private List<String> requested() {
        return unread.request().getStretchesList().stream().map(UnreadRangesTest::show).toList();
    }

    private static String show(ReadRequest.Stretch range) {
        var span = range.getSpan();
        return range.getEmailId() + ": " + span.getOffset() + "+" + span.getLength();
    }

    private static ContentRange range(long email, long offset, long length) {
        return new ContentRange(new EmailId(email), new Span(offset, length));
    }

    @Test
    void aPieceEndsWithAChunkOfTheStoreAndDoesNotEndItsRange() {
        int piece = FrontendLimits.READ_PIECE;
        var large =
                new UnreadRanges(
                        ByteString.EMPTY,
                        new MailboxId(1),
                        List.of(range(1, 0, 10), range(2, piece - 2L, 3L * piece)));
        List<Boolean> ends = new ArrayList<>();

        assertEquals(List.of("1: 0+10"), answerPiece(large, 10, ends));
        assertEquals(List.of("2: " + (piece - 2) + "+2"), answerPiece(large, 2, ends));
        assertEquals(
                List.of("2: " + piece + "+" + piece),
                answerPiece(large, 7, ends)); // the message ends there

        assertEquals(List.of(true, false, true), ends);
        assertTrue(large.isDone());
    }

    private static List<String> answerPiece(UnreadRanges ranges, int octets, List<Boolean> ends) {
        ReadRequest request = ranges.requestPiece();
        var piece =
                ReadResponse.Piece.newBuilder()
                        .setOctets(ByteString.copyFrom(new byte[octets]))
                        .setLast(true);
        ranges.accept(
                ReadResponse.newBuilder().addPieces(piece).build(),
                (_, _, isLast) -> ends.add(isLast));
        return request.getStretchesList().stream().map(UnreadRangesTest::show).toList();
    }
}
