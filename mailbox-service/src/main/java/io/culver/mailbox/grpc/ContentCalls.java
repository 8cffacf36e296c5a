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
import io.culver.model.MetaPart;
import io.culver.proto.IdCodec;
import io.culver.proto.MetaPartCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.StructureCodec;
import io.culver.proto.mailbox.v1.DescribeRequest;
import io.culver.proto.mailbox.v1.DescribeResponse;
import io.culver.proto.mailbox.v1.DescribeResponse.Description;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import io.culver.proto.mailbox.v1.ReadResponse.Piece;
import io.grpc.stub.StreamObserver;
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
        streaming.answer(
                responses,
                areShort(ranges),
                out -> read(account, ranges, request.getTakesChunks(), out));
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

    private void read(
            AccountId account,
            List<ContentRange> ranges,
            boolean takesChunks,
            Consumer<ReadResponse> out) {
        var batches =
                new ResponseBatches<Piece>(
                        MailboxLimits.CHUNK_OCTETS,
                        batch -> out.accept(ReadResponse.newBuilder().addAllPieces(batch).build()));
        try {
            read.readAhead(account, ranges, new EncodedPieces(takesChunks, batches::add));
        } finally {
            batches.flush(); // what precedes an unreadable range is sent
        }
    }

    private static ContentRange decode(ReadRequest.Stretch range) {
        return new ContentRange(
                NumberCodec.emailId(range.getEmailId()), StructureCodec.decode(range.getSpan()));
    }
}
