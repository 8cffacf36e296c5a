package io.culver.proto.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.OpId;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import io.culver.runtime.Waits;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node whose streams send nothing, or all at once. */
class SilentStreamTest {
    private static final Duration SILENCE = Duration.ofMillis(20);

    private final Calls calls =
            new Calls(
                    () -> new OpId(UUID.randomUUID()),
                    new Backoff(_ -> {}, new Random(1), () -> {}));
    private final AtomicInteger requests = new AtomicInteger();
    private final List<ReadResponse> received = new ArrayList<>();
    private int silentCalls;
    private Server server;
    private ManagedChannel channel;

    @BeforeEach
    void start() throws IOException {
        var service =
                new MessagesGrpc.MessagesImplBase() {
                    @Override
                    public void read(ReadRequest request, StreamObserver<ReadResponse> responses) {
                        if (requests.incrementAndGet() > silentCalls) {
                            responses.onNext(ReadResponse.getDefaultInstance());
                            responses.onNext(ReadResponse.getDefaultInstance());
                            responses.onCompleted();
                        }
                    }
                };
        String name = UUID.randomUUID().toString();
        server =
                InProcessServerBuilder.forName(name)
                        .directExecutor()
                        .addService(service)
                        .build()
                        .start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private void read(Consumer<ReadResponse> consumer) {
        calls.stream(
                () ->
                        MessagesGrpc.newBlockingV2Stub(channel)
                                .read(ReadRequest.getDefaultInstance()),
                consumer,
                SILENCE);
    }

    @Test
    void aSilentStreamIsOpenedOnceMore() {
        silentCalls = 1;
        read(received::add);
        assertEquals(2, received.size());
    }

    @Test
    void aSecondSilenceEndsTheCommand() {
        silentCalls = 2;
        assertEquals(
                MailError.UNAVAILABLE,
                assertThrows(MailException.class, () -> read(received::add)).error());
        assertEquals(2, requests.get());
    }

    @Test
    void aSlowClientIsNoLackOfProgress() {
        read(_ -> Waits.pause(SILENCE.multipliedBy(2)));
        assertEquals(1, requests.get());
    }
}
