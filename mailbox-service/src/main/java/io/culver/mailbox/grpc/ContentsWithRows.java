package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import io.culver.mailbox.contents.DescribeContents;
import io.culver.mailbox.contents.ReadContents;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.BodyPart;
import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.MessageRows;
import io.culver.model.MetaPart;
import io.culver.model.Span;
import io.culver.proto.MetaCodec;
import io.culver.proto.StructureCodec;
import io.culver.proto.mailbox.v1.DescribeResponse.Description;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.FetchResponse;
import io.culver.proto.mailbox.v1.FetchResponse.Content;
import io.culver.proto.mailbox.v1.ReadResponse.Piece;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Adds to a response of Fetch what its caller would request next, if that is small. */
record ContentsWithRows(DescribeContents describe, ReadContents read) {
    private static final Set<MetaPart> STRUCTURE = Set.of(MetaPart.STRUCTURE);

    /** Leaves out what cannot be read: the caller learns the reason when it requests that. */
    void add(
            AccountId account,
            MessageRows rows,
            FetchRequest request,
            FetchResponse.Builder response) {
        try {
            Optional<ContentRange> excerpt =
                    request.hasExcerpt() && rows.size() == 1
                            ? locate(account, whole(rows, 0), request.getExcerpt(), response)
                            : Optional.empty();
            if (Arrays.stream(rows.sizes()).sum() <= MailboxLimits.CONTENTS_WITH_ROWS) {
                response.addAllContents(readWhole(account, rows, request.getTakesChunks()));
            } else {
                excerpt.filter(it -> it.span().length() <= MailboxLimits.CONTENTS_WITH_ROWS)
                        .ifPresent(it -> response.addContents(readExcerpt(account, it)));
            }
        } catch (MailException _) {
            response.clearContents();
        }
    }

    private static ContentRange whole(MessageRows rows, int row) {
        return new ContentRange(new EmailId(rows.emails()[row]), new Span(0, rows.sizes()[row]));
    }

    /** Empty if the message has no such part. Adds the structure, if it has to read that. */
    private Optional<ContentRange> locate(
            AccountId account,
            ContentRange message,
            FetchRequest.Excerpt excerpt,
            FetchResponse.Builder response) {
        Optional<Span> section = Optional.of(message.span());
        if (excerpt.getPartCount() > 0) {
            describe.describe(
                    account,
                    List.of(message.email()),
                    STRUCTURE,
                    (email, meta) ->
                            response.setDescription(
                                    Description.newBuilder()
                                            .setEmailId(email.value())
                                            .setMeta(meta.only(STRUCTURE))));
            section =
                    structure(response)
                            .flatMap(it -> it.part(excerpt.getPartList()))
                            .map(BodyPart::body);
        }
        Span within = StructureCodec.decode(excerpt.getSpan());
        return section.map(it ->
                new ContentRange(message.email(), it.slice(within.offset(), within.length())));
    }

    private static Optional<BodyPart> structure(FetchResponse.Builder response) {
        return response.hasDescription()
                ? MetaCodec.decodeParts(response.getDescription().getMeta()).structure()
                : Optional.empty();
    }

    /** Each of these messages is one piece. */
    private List<Content> readWhole(AccountId account, MessageRows rows, boolean takesChunks) {
        List<ContentRange> ranges = new ArrayList<>(rows.size());
        for (int row = 0; row < rows.size(); row++) {
            ranges.add(whole(rows, row));
        }
        List<Content> found = new ArrayList<>(ranges.size());
        read.read(
                account,
                ranges,
                new EncodedPieces(takesChunks, it -> found.add(content(rows, it))));
        return found;
    }

    private static Content content(MessageRows rows, Piece piece) {
        return Content.newBuilder()
                .setEmailId(rows.emails()[piece.getIndex()])
                .setOctets(piece.getOctets())
                .setChunk(piece.getChunk())
                .build();
    }

    private Content readExcerpt(AccountId account, ContentRange range) {
        List<ByteString> pieces = new ArrayList<>(2);
        read.read(
                account,
                List.of(range),
                new EncodedPieces(false, it -> pieces.add(it.getOctets())));
        return Content.newBuilder()
                .setEmailId(range.email().value())
                .setOffset(range.span().offset())
                .setOctets(ByteString.copyFrom(pieces))
                .build();
    }
}
