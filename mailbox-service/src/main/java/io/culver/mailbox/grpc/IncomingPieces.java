package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A call that brings octets in pieces. Only its first request says what they are for, as only that
 * is checked against the grant.
 */
public final class IncomingPieces<Q, R> implements StreamObserver<Q> {
    /** Takes the octets of one call. */
    public interface Sink<R> {
        void write(ByteString piece);

        R finish();

        /** After any failure. */
        void discard();
    }

    private final StreamObserver<R> response;
    private final Function<Q, Sink<R>> start;
    private final Function<Q, ByteString> octets;
    private final RequestedPieces pieces;
    private @Nullable Sink<R> sink;
    private boolean isOver;

    public IncomingPieces(
            StreamObserver<R> response,
            Function<Q, Sink<R>> start,
            Function<Q, ByteString> octets) {
        this.response = response;
        this.start = start;
        this.octets = octets;
        pieces = RequestedPieces.of(response);
    }

    @Override
    public void onNext(Q request) {
        step(() -> {
            ByteString piece = octets.apply(request);
            if (piece.size() > MailboxLimits.APPEND_PIECE_OCTETS) {
                throw new MailException(MailError.INVALID, "A piece is larger than 256 KiB");
            }
            if (sink == null) {
                sink = start.apply(request);
            }
            sink.write(piece);
            pieces.processed(piece.size());
        });
    }

    @Override
    public void onCompleted() {
        step(() -> {
            if (sink == null) {
                throw new MailException(MailError.INVALID, "An empty call");
            }
            R result = sink.finish();
            isOver = true;
            Unary.answer(response, result);
        });
    }

    @Override
    public void onError(Throwable failure) {
        boolean wasOver = isOver;
        isOver = true;
        if (!wasOver && sink != null) {
            sink.discard();
        }
    }

    private void step(Runnable work) {
        try {
            if (!isOver) {
                work.run();
            }
        } catch (RuntimeException failure) {
            onError(failure);
            response.onError(failure);
        }
    }
}
