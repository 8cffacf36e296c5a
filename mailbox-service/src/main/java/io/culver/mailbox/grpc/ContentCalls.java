package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import io.culver.mailbox.contents.DescribeContents;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MessageRows;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import io.culver.model.Span;
import io.culver.proto.IdCodec;
import io.culver.proto.MetaPartCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.StructureCodec;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.DescribeResponse;
import io.culver.proto.mailbox.v1.DescribeResponse.Description;
import io.culver.proto.mailbox.v1.FetchResponse;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import io.culver.proto.mailbox.v1.ReadResponse.Piece;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The calls of {@link MessagesGrpcService} that read message contents. */
final class ContentCalls {
    /** Contents whose metadata is returned at once, whether or not the caller reads it. */
    private static final int DESCRIBED_AT_ONCE = 16;

    private final AccountAccess access;
    private final DescribeContents describe;
    private final ReadContents read;
    private final Streaming streaming;

    ContentCalls(
            AccountAccess access,
            DescribeContents describe,
            ReadContents read,
            Streaming streaming) {
        this.access = access;
        this.describe = describe;
        this.read = read;
        this.streaming = streaming;
    }

    void describe(DescribeRequest request, StreamObserver<DescribeResponse> responses) {
        AccountId account = IdCodec.accountUse(request.getAccountId()).account();
        List<EmailId> requested =
                request.getEmailIdsList().stream().map(NumberCodec::emailId).toList();
        Predicate<EmailId> readable =
                access.readable(request.getAccountId(), request.getMailboxId(), requested);
        List<EmailId> emails = requested.stream().filter(readable).toList();
        Set<MetaPart> parts = MetaPartCodec.decode(request);
        boolean isShort = emails.size() <= DESCRIBED_AT_ONCE;
        streaming.answer(responses, isShort, out -> describe(account, emails, parts, out));
    }

    private void describe(
            AccountId account,
            List<EmailId> emails,
            Set<MetaPart> parts,
            Consumer<DescribeResponse> out) {
        var batches =
                new ResponseBatches<Description>(
                        MailboxLimits.DESCRIPTIONS_OCTETS,
                        batch ->
                                out.accept(
                                        DescribeResponse.newBuilder()
                                                .addAllDescriptions(batch)
                                                .build()));
        try {
            describe.describe(
                    account,
                    emails,
                    parts,
                    (email, meta) -> batches.add(encode(email, meta.only(parts))));
        } finally {
            batches.flush(); // the intact ones are sent even if others are damaged
        }
    }

    private static Description encode(EmailId email, ByteString meta) {
        return Description.newBuilder().setEmailId(email.value()).setMeta(meta).build();
    }

    void read(ReadRequest request, StreamObserver<ReadResponse> responses) {
        AccountId account = IdCodec.accountUse(request.getAccountId()).account();
        List<ContentRange> ranges =
                request.getStretchesList().stream().map(ContentCalls::decode).toList();
        List<EmailId> emails = ranges.stream().map(ContentRange::email).toList();
        if (!emails.stream()
                .allMatch(
                        access.readable(request.getAccountId(), request.getMailboxId(), emails))) {
            throw new MailException(MailError.NO_SUCH_MESSAGE, "The message no longer exists");
        }
        streaming.answer(responses, areShort(ranges), out -> read(account, ranges, out));
    }

    private static boolean areShort(List<ContentRange> ranges) {
        long room = MailboxLimits.CHUNK_OCTETS;
        for (ContentRange range : ranges) {
            if (range.span().length() > room) {
                return false;
            }
            room -= range.span().length();
        }
        return true;
    }

    private void read(AccountId account, List<ContentRange> ranges, Consumer<ReadResponse> out) {
        var batches =
                new ResponseBatches<Piece>(
                        MailboxLimits.CHUNK_OCTETS,
                        batch -> out.accept(ReadResponse.newBuilder().addAllPieces(batch).build()));
        try {
            read.read(
                    account,
                    ranges,
                    (index, piece, isLast) -> batches.add(encode(index, piece, isLast)));
        } finally {
            batches.flush(); // what precedes an unreadable range is sent
        }
    }

    /**
     * The messages of these rows, if all together are small. Empty if one cannot be read: the
     * caller learns the reason when it requests them.
     */
    List<FetchResponse.Content> small(AccountId account, MessageRows rows) {
        if (Arrays.stream(rows.sizes()).sum() > MailboxLimits.CONTENTS_WITH_ROWS) {
            return List.of();
        }
        List<ContentRange> ranges = new ArrayList<>(rows.size());
        for (int row = 0; row < rows.size(); row++) {
            var whole = new Span(0, rows.sizes()[row]);
            ranges.add(new ContentRange(new EmailId(rows.emails()[row]), whole));
        }
        List<FetchResponse.Content> found = new ArrayList<>(ranges.size());
        try {
            read.read(
                    account,
                    ranges,
                    (index, octets, _) -> found.add(encode(ranges.get(index).email(), octets)));
        } catch (MailException _) {
            return List.of();
        }
        return found;
    }

    private static FetchResponse.Content encode(EmailId email, Octets octets) {
        return FetchResponse.Content.newBuilder()
                .setEmailId(email.value())
                .setOctets(OctetsCodec.encode(octets))
                .build();
    }

    private static ContentRange decode(ReadRequest.Stretch range) {
        return new ContentRange(
                NumberCodec.emailId(range.getEmailId()), StructureCodec.decode(range.getSpan()));
    }

    private static Piece encode(int index, Octets piece, boolean isLast) {
        return Piece.newBuilder()
                .setIndex(index)
                .setOctets(OctetsCodec.encode(piece))
                .setLast(isLast)
                .build();
    }
}
