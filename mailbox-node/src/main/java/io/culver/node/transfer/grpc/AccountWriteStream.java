package io.culver.node.transfer.grpc;

import io.culver.model.AccountId;
import io.culver.node.transfer.move.AccountPart;
import io.culver.node.transfer.move.Arrival;
import io.culver.node.transfer.move.ArrivalTurns;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One call of WriteAccount or CheckAccount. gRPC delivers the next parts only after the previous
 * ones were written, so a slow store slows the caller down.
 */
final class AccountWriteStream<R> implements StreamObserver<AccountParts> {
    private final Arrival writer;
    private final StreamObserver<R> response;
    private final Supplier<R> finish;
    private final ArrivalTurns turns;
    private boolean isOver;

    /** The account whose turn this call has. */
    private Optional<AccountId> turn = Optional.empty();

    AccountWriteStream(
            Arrival writer, ArrivalTurns turns, Supplier<R> finish, StreamObserver<R> response) {
        this.turns = turns;
        this.finish = finish;
        this.writer = writer;
        this.response = response;
    }

    @Override
    public void onNext(AccountParts parts) {
        if (!isOver) { // otherwise the caller sent this before it received the refusal
            endIfItFails(() -> AccountPartCodec.decode(parts, this::write));
        }
    }

    private void write(AccountPart part) {
        if (turn.isEmpty() && part instanceof AccountPart.Beginning beginning) {
            turns.take(beginning.account());
            turn = Optional.of(beginning.account());
        }
        writer.write(part);
    }

    /** The caller disconnected or cancelled the call. */
    @Override
    public void onError(Throwable failure) {
        discard();
    }

    @Override
    public void onCompleted() {
        if (!isOver) {
            endIfItFails(() -> Unary.answer(response, finish.get()));
            endTurn();
        }
    }

    private void endIfItFails(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            discard();
            response.onError(e);
        }
    }

    private void discard() {
        isOver = true;
        try {
            writer.discard();
        } finally {
            endTurn();
        }
    }

    private void endTurn() {
        turn.ifPresent(turns::end);
        turn = Optional.empty();
    }
}
