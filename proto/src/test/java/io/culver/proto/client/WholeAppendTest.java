package io.culver.proto.client;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.OpId;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.runtime.Waits;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A small message is sent as the usual requests of Append, which gRPC flushes together. */
class WholeAppendTest {
    private final Calls calls =
            new Calls(
                    () -> new OpId(UUID.randomUUID()),
                    new Backoff(Waits::pause, new Random(1), () -> {}));
    private final Deque<Status> failures = new ArrayDeque<>();
    private final List<Object> sent = new ArrayList<>();

    private void append() {
        List<byte[]> pieces = List.of("ab".getBytes(US_ASCII), "c".getBytes(US_ASCII));
        var _ =
                calls.appendWhole(
                        new Node(),
                        AppendRequest.Start.newBuilder().setMailbox("INBOX").build(),
                        pieces);
    }

    private static List<AppendRequest> attempt(boolean mayBeDone) {
        var start =
                AppendRequest.Start.newBuilder()
                        .setMailbox("INBOX")
                        .setOctets(3)
                        .setMayBeDone(mayBeDone);
        return List.of(AppendRequest.newBuilder().setStart(start).build(), piece("ab"), piece("c"));
    }

    private static AppendRequest piece(String text) {
        return AppendRequest.newBuilder().setOctets(ByteString.copyFromUtf8(text)).build();
    }

    @Test
    void sendsTheStartAndThePieces() {
        append();

        assertEquals(attempt(false), sent);
    }

    @Test
    void tellsTheNextNodeThatALostOneMayHaveStoredIt() {
        failures.add(Status.UNAVAILABLE);

        append();

        assertEquals(attempt(false), sent.subList(0, 3));
        assertEquals(attempt(true), sent.subList(3, sent.size()));
    }

    @Test
    void theOutcomeIsUnknownIfNoNodeAnswers() {
        failures.addAll(Collections.nCopies(CallLimits.ATTEMPTS, Status.UNAVAILABLE));

        assertEquals(
                MailError.OUTCOME_UNKNOWN, assertThrows(MailException.class, this::append).error());
    }

    /** Answers at the end of a call, with the next failure if there is one. */
    private final class Node extends Channel {
        @Override
        public String authority() {
            return "node";
        }

        @Override
        public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
            assertEquals("culver.mailbox.v1.Messages/Append", method.getFullMethodName());
            assertTrue(method.getType().clientSendsOneMessage(), "gRPC would flush each request");
            return new ClientCall<>() {
                private Listener<R> caller = new Listener<>() {};

                @Override
                public void start(Listener<R> listener, Metadata headers) {
                    caller = listener;
                }

                @Override
                public void sendMessage(Q request) {
                    sent.add(request);
                }

                @Override
                public void halfClose() {
                    Status failure = failures.poll();
                    if (failure == null) {
                        caller.onMessage(
                                method.parseResponse(
                                        AppendResponse.getDefaultInstance()
                                                .toByteString()
                                                .newInput()));
                    }
                    caller.onClose(failure == null ? Status.OK : failure, new Metadata());
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}
            };
        }
    }
}
