package io.culver.node.feature.transfer.grpc;

import io.culver.node.feature.transfer.move.ClaimedArrival;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.function.Supplier;

/**
 * One call of WriteAccount or CheckAccount. gRPC delivers the next parts only after the previous
 * ones were written, so a slow store slows the caller down.
 */
final class AccountWriteStream<R> implements StreamObserver<AccountParts> {
    private final ClaimedArrival writer;
    private final StreamObserver<R> response;
    private final Supplier<R> finish;

    private boolean isOver;

    AccountWriteStream(ClaimedArrival writer, Supplier<R> finish, StreamObserver<R> response) {

        this.finish = finish;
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
        end();
    }

    @Override
    public void onCompleted() {
        if (!isOver) {
            end(); // before the answer, after which the caller may begin the next step
            endIfItFails(() -> Unary.answer(response, finish.get()));
        }
    }

    private void endIfItFails(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            end();
            response.onError(e);
        }
    }

    private void end() {
        isOver = true;
        writer.end();
    }
}
