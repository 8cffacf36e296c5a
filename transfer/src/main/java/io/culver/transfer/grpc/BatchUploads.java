package io.culver.transfer.grpc;

import com.google.protobuf.ByteString;
import io.culver.model.MailboxName;
import io.culver.proto.FlagCodec;
import io.culver.proto.InternalDateCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.ImportRequest;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.transfer.mailfile.FoundMessage;
import io.grpc.Channel;
import java.util.ArrayList;
import java.util.List;

/** Uploads messages in batches. Thread-safe. */
final class BatchUploads {
    /** How many octets of messages one request carries. */
    private static final int PIECE = 256 * 1024;

    private final MessagesGrpc.MessagesBlockingV2Stub stub;
    private final ByteString accountId;

    BatchUploads(Channel channel, ByteString accountId) {
        this.stub = MessagesGrpc.newBlockingV2Stub(channel).withOnReadyThreshold(PIECE);
        this.accountId = accountId;
    }

    /** See {@link AccountMail#append}. */
    AppendResponse upload(
            ByteString opId,
            MailboxName mailbox,
            List<FoundMessage> batch,
            boolean isIndexed,
            Runnable turn) {
        var first =
                ImportRequest.newBuilder()
                        .setAccountId(accountId)
                        .setOpId(opId)
                        .setMailbox(mailbox.value())
                        .setMessages(batch.size())
                        .setIndex(isIndexed)
                        .build();
        List<ImportRequest> requests = asImport(first, pieces(batch));
        try (var call = new UploadCall<>(stub.withDeadlineAfter(ServiceCalls.UPLOAD).import_())) {
            requests.forEach(call::write);
            turn.run();
            return call.finish();
        }
    }

    /** They share the octets of the messages. */
    private static List<ImportRequest.Piece> pieces(List<FoundMessage> batch) {
        List<ImportRequest.Piece> pieces = new ArrayList<>();
        for (FoundMessage message : batch) {
            ByteString octets = OctetsCodec.encode(message.octets());
            var piece =
                    ImportRequest.Piece.newBuilder()
                            .setSize(octets.size())
                            .setFlags(FlagCodec.encode(message.flags()));
            message.date().map(InternalDateCodec::encode).ifPresent(piece::setInternalDate);
            int at = 0;
            do {
                int end = Math.min(at + PIECE, octets.size());
                pieces.add(piece.setOctets(octets.substring(at, end)).build());
                piece.clear();
                at = end;
            } while (at < octets.size());
        }
        return pieces;
    }

    private static List<ImportRequest> asImport(
            ImportRequest first, List<ImportRequest.Piece> pieces) {
        List<ImportRequest> requests = new ArrayList<>();
        ImportRequest.Builder request = first.toBuilder();
        int octets = 0;
        for (ImportRequest.Piece piece : pieces) {
            if (octets > 0 && octets + piece.getSerializedSize() > PIECE) {
                requests.add(request.build());
                request.clear();
                octets = 0;
            }
            request.addPieces(piece);
            octets += piece.getSerializedSize();
        }
        requests.add(request.build());
        return requests;
    }
}
