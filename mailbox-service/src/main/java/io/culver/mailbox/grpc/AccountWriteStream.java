package io.culver.mailbox.grpc;

import io.culver.mailbox.move.AccountWriter;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.mailbox.v1.WriteAccountResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;

/**
 * One call of WriteAccount. gRPC delivers the next parts only after the previous ones were written,
 * so a slow store slows the caller down.
 */
final class AccountWriteStream implements StreamObserver<AccountParts> {
    private final AccountWriter writer;
    private final StreamObserver<WriteAccountResponse> response;
    private boolean isOver;

    AccountWriteStream(AccountWriter writer, StreamObserver<WriteAccountResponse> response) {
        this.writer = writer;
        this.response = response;
    }

    @Override
    public void onNext(AccountParts parts) {
        if (!isOver) { // otherwise the caller sent this before it received the refusal
            endIfItFails(() -> AccountPartCodec.decode(parts, writer::write));
        }
    }

    /** The caller disconnected or cancelled the call. */
    @Override
    public void onError(Throwable failure) {
        isOver = true;
        writer.discard();
    }

    @Override
    public void onCompleted() {
        if (!isOver) {
            endIfItFails(() -> {
                writer.finish();
                Unary.answer(response, WriteAccountResponse.getDefaultInstance());
            });
        }
    }

    private void endIfItFails(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            isOver = true;
            writer.discard();
            response.onError(e);
        }
    }
}
