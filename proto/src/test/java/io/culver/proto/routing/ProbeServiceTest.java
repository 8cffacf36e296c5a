package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.proto.mailbox.v1.ProbeRequest;
import io.culver.proto.mailbox.v1.ProbeResponse;
import io.culver.proto.mailbox.v1.ProbesGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node whose threads for calls run only when a test lets them. */
class ProbeServiceTest {
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private Instant now = Instant.EPOCH;
    private int answers;
    private Server server;
    private ManagedChannel channel;
    private StreamObserver<ProbeRequest> probes;

    private final class Answers implements StreamObserver<ProbeResponse> {
        @Override
        public void onNext(ProbeResponse response) {
            answers++;
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }

    @BeforeEach
    void connect() throws IOException {
        String name = InProcessServerBuilder.generateName();
        var service = new ProbeService(() -> now).definition(waiting::add);
        server =
                InProcessServerBuilder.forName(name)
                        .directExecutor()
                        .addService(service)
                        .build()
                        .start();
        channel = InProcessChannelBuilder.forName(name).directExecutor().build();
        probes = ProbesGrpc.newStub(channel).probe(new Answers());
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private boolean isAnsweredAfter(Duration time) {
        now = now.plus(time);
        int before = answers;
        probes.onNext(ProbeRequest.getDefaultInstance());
        return answers > before;
    }

    @Test
    void aNodeWhoseThreadsAreOnlyBusyAnswersAtOnce() {
        for (int i = 0; i < 10; i++) {
            assertTrue(isAnsweredAfter(Duration.ofSeconds(1)));
            assertTrue(isAnsweredAfter(ProbeService.HANGING.minusMillis(1)));
            waiting.remove().run();
        }
    }

    @Test
    void aNodeIsSilentWhileItsThreadsHang() {
        assertTrue(isAnsweredAfter(Duration.ZERO));
        assertFalse(isAnsweredAfter(ProbeService.HANGING));
        assertFalse(isAnsweredAfter(Duration.ofHours(1)));
        assertEquals(1, waiting.size(), "tasks do not pile up");

        waiting.remove().run();
        assertTrue(isAnsweredAfter(Duration.ZERO));
    }
}
