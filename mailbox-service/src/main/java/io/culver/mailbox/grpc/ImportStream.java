package io.culver.mailbox.grpc;

import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.Upload;
import io.culver.model.AppendResult;
import io.culver.model.Attempt;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.InternalDateCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.ResultCodec;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.ImportRequest;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One call of Import. gRPC delivers one request at a time, so a slow store slows the caller down.
 */
final class ImportStream implements StreamObserver<ImportRequest> {
    private final AccountAccess access;
    private final AppendMessages appendMessages;
    private final StreamObserver<AppendResponse> response;

    /** Null before the first request, and after a failure. */
    private @Nullable Upload upload;

    private boolean isIndexed;
    private boolean isOver;

    ImportStream(
            AccountAccess access,
            AppendMessages appendMessages,
            StreamObserver<AppendResponse> response) {
        this.access = access;
        this.appendMessages = appendMessages;
        this.response = response;
    }

    @Override
    public void onNext(ImportRequest request) {
        step(() -> {
            Upload current = upload == null ? begin(request) : upload;
            request.getPiecesList().forEach(piece -> take(piece, current));
        });
    }

    private Upload begin(ImportRequest request) {
        if (request.getMessages() < 1) {
            throw new MailException(MailError.INVALID, "The number of messages is missing");
        }
        Upload begun =
                appendMessages.begin(
                        access.toChange(request.getAccountId()),
                        Attempt.first(IdCodec.opId(request.getOpId())),
                        NameCodec.mailboxName(request.getMailbox()));
        upload = begun;
        isIndexed = request.getIndex();
        begun.expect(request.getMessages());
        return begun;
    }

    private static void take(ImportRequest.Piece piece, Upload upload) {
        if (piece.hasSize()) {
            upload.start(
                    NumberCodec.size(piece.getSize()),
                    FlagCodec.decode(piece.getFlags()),
                    piece.hasInternalDate()
                            ? Optional.of(InternalDateCodec.decode(piece.getInternalDate()))
                            : Optional.empty());
        }
        upload.write(piece.getOctets().asReadOnlyByteBuffer());
    }

    /** The caller disconnected or cancelled the call. */
    @Override
    public void onError(Throwable failure) {
        abort();
    }

    @Override
    public void onCompleted() {
        step(() -> {
            if (upload == null) {
                throw new MailException(MailError.INVALID, "No message was begun");
            }
            AppendResult appended = upload.commitImport(isIndexed);
            isOver = true;
            Unary.answer(response, ResultCodec.encode(appended));
        });
    }

    private void step(Runnable work) {
        if (isOver) {
            return; // the caller sent this before it received the refusal
        }
        try {
            work.run();
        } catch (RuntimeException e) {
            abort();
            response.onError(e);
        }
    }

    private void abort() {
        isOver = true;
        if (upload != null) {
            upload.discard();
            upload = null;
        }
    }
}
