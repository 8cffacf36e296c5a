package io.culver.proto.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.InvalidProtocolBufferException;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.OpId;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.runtime.Waits;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls are retried however gRPC reports that their connection broke. */
class BrokenConnectionTest {
    private final AtomicInteger retries = new AtomicInteger();
    private final Calls calls =
            new Calls(
                    () -> new OpId(UUID.randomUUID()),
                    new Backoff(Waits::pause, new Random(1), retries::incrementAndGet));

    /** As gRPC's Netty transport reports them. */
    private static List<Status> losses() {
        return List.of(
                Status.UNKNOWN
                        .withDescription("channel closed")
                        .withCause(new ClosedChannelException()),
                Status.INTERNAL.withDescription("http2 exception"),
                Status.INTERNAL.withDescription("Encountered end-of-stream mid-frame"),
                Status.INTERNAL.withDescription(
                        "RST_STREAM closed stream. HTTP/2 error code: INTERNAL_ERROR"));
    }

    private String readAfter(Status failure) {
        return calls.read(() -> {
            if (retries.get() == 0) {
                throw failure.asRuntimeException();
            }
            return "answer";
        });
    }

    @ParameterizedTest
    @MethodSource("losses")
    void retriesAReadAtTheNextNode(Status loss) {
        assertEquals("answer", readAfter(loss));
    }

    @ParameterizedTest
    @MethodSource("losses")
    void retriesAnUploadBeforeItIsUnavailable(Status loss) {
        try (AppendCall upload =
                calls.append(new BrokenChannel(loss), AppendRequest.Start.getDefaultInstance())) {
            MailException refusal =
                    assertThrows(
                            MailException.class,
                            () -> upload.begin(Flags.NONE, Optional.empty(), new DataSize(1)));

            assertEquals(MailError.UNAVAILABLE, refusal.error());
            assertEquals(CallLimits.ATTEMPTS - 1, retries.get());
        }
    }

    @Test
    void doesNotRetryFaults() {
        Status malformed =
                Status.INTERNAL
                        .withDescription("Invalid protobuf byte sequence")
                        .withCause(new InvalidProtocolBufferException("cut"));

        assertThrows(StatusRuntimeException.class, () -> readAfter(Status.INTERNAL));
        assertThrows(StatusRuntimeException.class, () -> readAfter(malformed));
    }

    /** A transport that ends each call with this status. */
    private static final class BrokenChannel extends Channel {
        private final Status status;

        BrokenChannel(Status status) {
            this.status = status;
        }

        @Override
        public String authority() {
            return "node";
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            return new ClientCall<>() {
                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    listener.onClose(status, new Metadata());
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }
    }
}
