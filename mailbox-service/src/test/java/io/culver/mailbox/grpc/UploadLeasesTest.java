package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.culver.mailbox.limits.WorkLimits;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.Origin;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.memory.TransferMemory;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A node with room for two large uploads. */
class UploadLeasesTest {
    private static final AppendRequest PIECE =
            AppendRequest.newBuilder()
                    .setOctets(ByteString.copyFrom(new byte[WorkLimits.SMALL_UPLOAD / 2 + 1]))
                    .build();

    private static final AccountId ADA = new AccountId(new UUID(0, 1));
    private static final AccountId EVE = new AccountId(new UUID(0, 2));

    /** Pieces after which an upload holds half of the memory. */
    private static final int HALF = 4;

    private final TransferMemory memory =
            new TransferMemory(new DataSize(2L * WorkLimits.UPLOAD), new DataSize(0), () -> 0);

    /** Records what the handler and the caller learn. */
    private final class Call extends ServerCall<AppendRequest, AppendResponse> {
        final List<String> events = new ArrayList<>();
        final ServerCall.Listener<AppendRequest> listener =
                new UploadLeases<>(
                        this,
                        new ServerCall.Listener<>() {
                            @Override
                            public void onMessage(AppendRequest piece) {
                                events.add("piece");
                            }

                            @Override
                            public void onHalfClose() {
                                events.add("commit");
                            }

                            @Override
                            public void onCancel() {
                                events.add("discard");
                            }
                        },
                        memory);

        Call(AccountId account) {
            var start = AppendRequest.Start.newBuilder().setAccountId(IdCodec.encode(account));
            listener.onMessage(AppendRequest.newBuilder().setStart(start).build());
            events.clear();
        }

        /** Ends the upload, and then the call, as gRPC does. Returns what has happened. */
        List<String> end() {
            listener.onHalfClose();
            listener.onComplete();
            return events.stream().distinct().toList();
        }

        @CanIgnoreReturnValue
        Call send(int pieces) {
            for (int i = 0; i < pieces; i++) {
                listener.onMessage(PIECE);
            }
            return this;
        }

        @Override
        public void close(Status status, Metadata trailers) {
            events.add(status.getCode().name());
        }

        @Override
        public void request(int count) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(AppendResponse response) {}

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public MethodDescriptor<AppendRequest, AppendResponse> getMethodDescriptor() {
            return MessagesGrpc.getAppendMethod();
        }
    }

    private static final List<String> STORED = List.of("piece", "commit");
    private static final List<String> REFUSED = List.of("piece", "RESOURCE_EXHAUSTED", "discard");

    @Test
    void aLargeUploadWithoutRoomIsDiscardedAndASmallOneIsStored() {
        new TransferClient(memory, "other", () -> {}).lease().require(memory.limit());

        assertEquals(REFUSED, new Call(ADA).send(3).end());
        assertEquals(STORED, new Call(ADA).send(1).end());
        assertEquals(memory.limit(), memory.used());
    }

    @Test
    void theLongestSilentUploadOfTheUserWhoHoldsMostIsNeverCommitted() {
        Call active = new Call(EVE).send(HALF);
        Call silent = new Call(EVE).send(HALF);
        active.send(1);

        assertEquals(STORED, new Call(ADA).send(HALF).end());
        assertEquals(REFUSED, silent.end());
        assertEquals(STORED, active.end());
        assertEquals(0, memory.used());
    }

    @Test
    void anUploadThatHasArrivedIsNeverEnded() {
        List<Call> complete = List.of(new Call(EVE).send(HALF), new Call(EVE).send(HALF));
        complete.forEach(it -> it.listener.onHalfClose());

        assertEquals(REFUSED, new Call(ADA).send(HALF).end());
        complete.forEach(it -> assertEquals(STORED, it.end()));
    }

    @Test
    void aDeliveryIsNotChargedToItsRecipient() {
        Call delivery = CallOrigin.during(new Origin.Delivery(""), () -> new Call(EVE).send(2));
        Call own = new Call(EVE).send(HALF);

        assertEquals(STORED, new Call(EVE).send(2).end());
        assertEquals(STORED, delivery.end());
        assertEquals(REFUSED, own.end());
    }

    @Test
    void aCancelledUploadHoldsNothing() {
        new Call(ADA).send(HALF).listener.onCancel();

        assertEquals(0, memory.used());
    }
}
