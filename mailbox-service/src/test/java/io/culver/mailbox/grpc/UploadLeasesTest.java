package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.culver.mailbox.limits.WorkLimits;
import io.culver.model.DataSize;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.runtime.memory.TransferMemory;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A node with room for one large upload. */
class UploadLeasesTest {
    private static final AppendRequest PIECE =
            AppendRequest.newBuilder()
                    .setOctets(ByteString.copyFrom(new byte[WorkLimits.SMALL_UPLOAD / 2 + 1]))
                    .build();

    private long now;
    private final TransferMemory memory =
            new TransferMemory(new DataSize(2L * WorkLimits.UPLOAD), () -> now);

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

    @Test
    void aLargeUploadWithoutRoomIsDiscardedAndASmallOneIsStored() {
        Call first = new Call().send(2);
        Call large = new Call().send(3);
        Call small = new Call().send(1);

        Stream.of(first, large, small).forEach(it -> it.listener.onHalfClose());

        assertEquals(List.of("piece", "piece", "commit"), first.events);
        assertEquals(List.of("piece", "discard", "RESOURCE_EXHAUSTED"), large.events);
        assertEquals(List.of("piece", "commit"), small.events);
        assertEquals(0, memory.used());
    }

    @Test
    void aSlowUploadLosesItsPlaceAndIsNeverCommitted() {
        Call slow = new Call().send(2);
        now += Duration.ofMinutes(1).toNanos();

        Call next = new Call().send(2);
        slow.listener.onHalfClose();

        assertEquals(List.of("piece", "piece"), next.events);
        assertEquals(List.of("piece", "piece", "discard", "RESOURCE_EXHAUSTED"), slow.events);
    }
}
