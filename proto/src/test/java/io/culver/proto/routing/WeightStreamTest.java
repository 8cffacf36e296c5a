package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Release;
import io.culver.proto.mailbox.v1.NodeWeight;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A caller with one node that reports its weight, and one that always has the full weight. */
class WeightStreamTest {
    private final String weighted = "a-" + UUID.randomUUID();
    private final String other = "b-" + UUID.randomUUID();
    private final TestNodes nodes = new TestNodes();
    private final BlockingQueue<StreamObserver<NodeWeight>> streams = new LinkedBlockingQueue<>();
    private final Semaphore changes = new Semaphore(0);
    private Ring ring;
    private StreamObserver<NodeWeight> stream;

    @BeforeEach
    void start() throws IOException, InterruptedException {
        nodes.start(
                other,
                TestNodes.weights(out ->
                        out.onNext(
                                NodeWeight.newBuilder()
                                        .setRelease(Release.latest().number())
                                        .setPercent(100)
                                        .build())));
        nodes.start(weighted, TestNodes.weights(streams::add));
        ring = nodes.to(Nodes::weightedRing, weighted, other).ring();
        ring.listen(changes::release);
        ring.listenToWeights(changes::release);
        stream = streams.take();
        await(Map.of(weighted, Weight.NONE, other, Weight.FULL));
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void aStepIsNoChangeOfTheSetOfNodes() throws InterruptedException {
        report(new Weight(1, false));
        var told = new AtomicInteger();
        ring.listen(told::incrementAndGet);
        report(new Weight(2, false));
        report(Weight.FULL);
        assertEquals(0, told.get());
    }

    @Test
    void keepsAStoppingNodeThatDnsHasDroppedUntilItEnds() throws InterruptedException {
        report(new Weight(100, true));
        nodes.rename(other);
        report(new Weight(50, true));
        nodes.stop(weighted);
        await(Map.of(other, Weight.FULL));
    }

    @Test
    void leavesAnyOtherNodeThatDnsHasDropped() throws InterruptedException {
        report(Weight.FULL);
        nodes.rename(other);
        await(Map.of(other, Weight.FULL));
    }

    @Test
    void aCallerThatStopsDoesNotWaitForTheStream() throws InterruptedException {
        assertTrue(nodes.shutDownChannels());
    }

    private void report(Weight weight) throws InterruptedException {
        stream.onNext(
                NodeWeight.newBuilder()
                        .setRelease(Release.latest().number())
                        .setPercent(weight.percent())
                        .setLeaving(weight.isLeaving())
                        .build());
        await(Map.of(weighted, weight, other, Weight.FULL));
    }

    private void await(Map<String, Weight> weights) throws InterruptedException {
        while (!ring.routes().weights().equals(weights)) {
            assertTrue(changes.tryAcquire(1, TimeUnit.MINUTES), "still " + ring.routes().weights());
        }
    }
}
