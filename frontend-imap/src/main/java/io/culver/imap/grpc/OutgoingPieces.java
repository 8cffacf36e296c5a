package io.culver.imap.grpc;

import com.google.protobuf.ByteString;
import io.culver.imap.store.OctetWriter;
import io.culver.proto.GrpcErrors;
import io.culver.proto.client.CallLimits;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Sends octets as the requests of a call, and blocks while the node cannot keep up. */
final class OutgoingPieces<Q, R> extends OutputStream {
    private static final int PIECE = 128 << 10;
    private final BlockingClientCall<Q, R> call;
    private final Function<ByteString, Q> request;

    private OutgoingPieces(BlockingClientCall<Q, R> call, Function<ByteString, Q> request) {
        this.call = call;
        this.request = request;
    }

    /** Fails as a blocking stub does, or as the writer. */
    static <Q, R> R send(
            BlockingClientCall<Q, R> call,
            Q start,
            Function<ByteString, Q> request,
            OctetWriter writer) {
        var pieces = new OutgoingPieces<>(call, request);
        try {
            pieces.put(start);
            var out = new BufferedOutputStream(pieces, PIECE);
            writer.writeTo(out);
            out.flush();
            call.halfClose();
            return pieces.response();
        } catch (IOException | RuntimeException failure) {
            call.cancel("the upload has failed", null);
            throw failure instanceof IOException it
                    ? new UncheckedIOException(it)
                    : (RuntimeException) failure;
        }
    }

    @Override
    public void write(int octet) {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(byte[] octets, int offset, int length) {
        for (int done = 0; done < length; done += PIECE) {
            put(
                    request.apply(
                            ByteString.copyFrom(
                                    octets, offset + done, Math.min(PIECE, length - done))));
        }
    }

    private void put(Q next) {
        if (!await(() -> call.write(next, CallLimits.CALL.toNanos(), TimeUnit.NANOSECONDS))) {
            var _ = response(); // throws the node's reason
        }
    }

    private R response() {
        return await(() ->
                        Optional.ofNullable(
                                call.read(CallLimits.CALL.toNanos(), TimeUnit.NANOSECONDS)))
                .orElseThrow(Status.UNAVAILABLE::asRuntimeException);
    }

    private interface Wait<T> {
        T get() throws StatusException, TimeoutException, InterruptedException;
    }

    private static <T> T await(Wait<T> wait) {
        try {
            return wait.get();
        } catch (StatusException failure) {
            throw GrpcErrors.unchecked(failure);
        } catch (TimeoutException _) {
            throw Status.DEADLINE_EXCEEDED.asRuntimeException();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.asRuntimeException();
        }
    }
}
