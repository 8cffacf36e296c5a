package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Release;
import io.culver.proto.mailbox.v1.NodeNames;
import io.culver.proto.mailbox.v1.NodeWeight;
import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A mailbox node that is too old gets no calls. {@code TooOldNodeIT} tries the real releases. */
class TooOldNodesTest {
    private final String node = "a-" + UUID.randomUUID();
    private final TestNodes nodes = new TestNodes();
    private final Semaphore changes = new Semaphore(0);

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Ring connect() {
        Ring ring = nodes.to(Nodes::weightedRing, node).ring();
        ring.listen(changes::release);
        ring.listenToWeights(changes::release);
        return ring;
    }

    private List<String> tooOld() {
        Ring ring = connect();
        ring.awaitFirstAnswers(Duration.ofMinutes(1));
        assertEquals(ring.tooOld().isEmpty() ? Set.of(node) : Set.of(), ring.ready());
        return ring.tooOld();
    }

    private void await(Ring ring, Map<String, Weight> weights) throws InterruptedException {
        while (!ring.routes().weights().equals(weights)) {
            assertTrue(changes.tryAcquire(1, TimeUnit.MINUTES), "still " + ring.routes().weights());
        }
    }

    private static NodeWeight.Builder full() {
        return NodeWeight.newBuilder().setPercent(100);
    }

    private static BindableService reporting(NodeWeight.Builder weight) {
        return TestNodes.weights(out -> out.onNext(weight.build()));
    }

    @Test
    void aNodeOf06ReportsOnlyItsWeight() throws IOException {
        nodes.start(node, reporting(full()));

        assertEquals(List.of(node), tooOld());
    }

    @Test
    void aNodeOf07IsKnownByItsEmptyField() throws IOException {
        nodes.start(node, reporting(full().setAccepted(NodeNames.getDefaultInstance())));

        assertEquals(List.of(), tooOld());
    }

    @Test
    void aStillOlderNodeHasNoWeights() throws IOException {
        nodes.start(node);

        assertEquals(List.of(node), tooOld());
    }

    @Test
    void aSilentNodeIsJudgedWhenItAnswers() throws IOException, InterruptedException {
        BlockingQueue<StreamObserver<NodeWeight>> calls = new LinkedBlockingQueue<>();
        nodes.start(node, TestNodes.weights(calls::add));
        Ring ring = connect();

        StreamObserver<NodeWeight> unanswered = calls.take();
        await(ring, Map.of(node, Weight.NONE));
        ring.awaitFirstAnswers(Duration.ZERO);
        assertEquals(List.of(), ring.tooOld());

        unanswered.onNext(full().build());
        await(ring, Map.of());
        assertEquals(List.of(node), ring.tooOld());
    }

    @Test
    void theNodeGetsCallsOnceItIsUpgraded() throws IOException, InterruptedException {
        nodes.start(node, reporting(full()));
        Ring ring = connect();
        ring.awaitFirstAnswers(Duration.ofMinutes(1));
        assertEquals(List.of(node), ring.tooOld());

        nodes.stop(node);
        nodes.start(node, reporting(full().setRelease(Release.latest().number())));
        nodes.reconnect();

        await(ring, Map.of(node, Weight.FULL));
        assertEquals(List.of(), ring.tooOld());
    }
}
