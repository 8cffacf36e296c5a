package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.ExpandGroupRequest;
import io.culver.proto.mailbox.v1.ExpandGroupResponse;
import io.culver.proto.mailbox.v1.FollowWeightRequest;
import io.culver.proto.mailbox.v1.LeaveRequest;
import io.culver.proto.mailbox.v1.LeaveResponse;
import io.culver.proto.mailbox.v1.NodeNames;
import io.culver.proto.mailbox.v1.NodeWeight;
import io.culver.proto.mailbox.v1.SweepingGrpc;
import io.culver.proto.mailbox.v1.TakesSlicesRequest;
import io.culver.proto.mailbox.v1.TakesSlicesResponse;
import io.culver.proto.mailbox.v1.WeightsGrpc;
import io.culver.proto.model.v1.ModelProto;
import io.grpc.BindableService;
import io.grpc.Status;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A mailbox node that is too old gets no calls. {@code TooOldNodeIT} tries the real releases. */
class ReleaseProbeTest {
    private final String node = "a-" + UUID.randomUUID();
    private final TestNodes nodes = new TestNodes();
    private final Semaphore changes = new Semaphore(0);
    private boolean usesTls;

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Ring connect(String role) {
        Ring ring = nodes.to(builder -> introduced(Nodes.weightedRing(builder), role), node).ring();
        ring.listen(changes::release);
        ring.listenToWeights(changes::release);
        return ring;
    }

    private Ring introduced(Ring ring, String role) {
        ring.introduce(new Introduction(role, "caller", "1"), usesTls);
        return ring;
    }

    private List<String> tooOldFor(String role) {
        Ring ring = connect(role);
        ring.awaitFirstAnswers(Duration.ofMinutes(1));
        assertEquals(ring.tooOld().isEmpty() ? Set.of(node) : Set.of(), ring.ready());
        return ring.tooOld();
    }

    private void await(Ring ring, Map<String, Weight> weights) throws InterruptedException {
        while (!ring.routes().weights().equals(weights)) {
            assertTrue(changes.tryAcquire(1, TimeUnit.MINUTES), "still " + ring.routes().weights());
        }
    }

    /** Reports its weight, but lacks the method {@code Leave}. */
    private static BindableService fourthOrFifth() {
        return new WeightsGrpc.WeightsImplBase() {
            @Override
            public void follow(FollowWeightRequest request, StreamObserver<NodeWeight> out) {
                out.onNext(NodeWeight.newBuilder().setPercent(100).build());
            }
        };
    }

    private static BindableService recent() {
        return TestNodes.weights(
                out -> out.onNext(NodeWeight.newBuilder().setPercent(100).build()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"mailbox", "search", "lmtp", "frontend-imap", "frontend-http"})
    void eachRoleRecognizesANodeWithoutTheMethods(String role) throws IOException {
        nodes.start(node, fourthOrFifth());

        assertEquals(List.of(node), tooOldFor(role));
    }

    @ParameterizedTest
    @CsvSource({"'', true", "0.4.0, true", "0.5.0, false"})
    void aMailboxNodeReadsTheVersion(String version, boolean isTooOld) throws IOException {
        var report =
                TakesSlicesResponse.newBuilder()
                        .setVersion(ModelProto.Version.newBuilder().setNumber(version))
                        .build();
        nodes.start(
                node,
                fourthOrFifth(),
                new SweepingGrpc.SweepingImplBase() {
                    @Override
                    public void takesSlices(
                            TakesSlicesRequest request, StreamObserver<TakesSlicesResponse> out) {
                        out.onNext(report);
                        out.onCompleted();
                    }
                });

        assertEquals(isTooOld, tooOldFor("mailbox").contains(node));
    }

    @Test
    void aRefusalShowsThatTheNodeHasTheMethod() throws IOException {
        nodes.start(
                node,
                fourthOrFifth(),
                new DirectoryGrpc.DirectoryImplBase() {
                    @Override
                    public void expandGroup(
                            ExpandGroupRequest request, StreamObserver<ExpandGroupResponse> out) {
                        out.onError(Status.UNAVAILABLE.asException());
                    }
                });

        assertEquals(List.of(), tooOldFor("lmtp"));
    }

    /** If it tried the method of 0.5, it would take the node for too old. */
    @Test
    void withTlsAFrontEndMakesNoCallThatItsRoleForbids() throws IOException {
        usesTls = true;
        nodes.start(node, fourthOrFifth());

        assertEquals(List.of(), tooOldFor("frontend-imap"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void withTlsAFrontEndBelievesAnotherNodeUnlessItKnowsBetter(boolean isRecent)
            throws IOException {
        usesTls = true;
        String witness = "b-" + UUID.randomUUID();
        var report = NodeWeight.newBuilder().setPercent(100).addTooOld(node).build();
        nodes.start(node, isRecent ? recent() : fourthOrFifth());
        nodes.start(witness, TestNodes.weights(out -> out.onNext(report)));

        Ring ring =
                nodes.to(it -> introduced(Nodes.weightedRing(it), "frontend-imap"), node, witness)
                        .ring();
        ring.awaitFirstAnswers(Duration.ofMinutes(1));

        assertEquals(isRecent ? List.of() : List.of(node), ring.tooOld());
    }

    /**
     * Until the witness reports that the node is too old, the node would let a suspended user in.
     */
    @Test
    void withTlsAFrontEndWaitsUntilAnotherNodeHasJudgedANodeInDoubt()
            throws IOException, InterruptedException {
        usesTls = true;
        String witness = "b-" + UUID.randomUUID();
        BlockingQueue<StreamObserver<NodeWeight>> streams = new LinkedBlockingQueue<>();
        nodes.start(node, fourthOrFifth());
        nodes.start(witness, TestNodes.weights(streams::add));
        Ring ring =
                nodes.to(it -> introduced(Nodes.weightedRing(it), "frontend-imap"), node, witness)
                        .ring();
        ring.listen(changes::release);
        ring.listenToWeights(changes::release);
        StreamObserver<NodeWeight> stream = streams.take();
        var report = NodeWeight.newBuilder().setPercent(100);

        stream.onNext(report.setAccepted(NodeNames.newBuilder().addNames(witness)).build());
        await(ring, Map.of(node, new Weight(0, true), witness, Weight.FULL));

        stream.onNext(report.setAccepted(NodeNames.newBuilder().addNames(node)).build());
        await(ring, Map.of(node, Weight.FULL, witness, Weight.FULL));
    }

    @Test
    void withTlsAFrontEndRecognizesANodeWithoutWeights() throws IOException {
        usesTls = true;
        nodes.start(node);

        assertEquals(List.of(node), tooOldFor("frontend-imap"));
    }

    @Test
    void aSilentNodeIsJudgedWhenItAnswers() throws IOException, InterruptedException {
        BlockingQueue<StreamObserver<LeaveResponse>> calls = new LinkedBlockingQueue<>();
        nodes.start(
                node,
                new WeightsGrpc.WeightsImplBase() {
                    @Override
                    public void leave(LeaveRequest request, StreamObserver<LeaveResponse> out) {
                        calls.add(out);
                    }
                });
        Ring ring = connect("lmtp");
        StreamObserver<LeaveResponse> unanswered = calls.take();
        await(ring, Map.of(node, Weight.NONE));

        ring.awaitFirstAnswers(Duration.ZERO);
        assertEquals(List.of(), ring.tooOld());

        unanswered.onError(Status.UNIMPLEMENTED.asException());
        await(ring, Map.of());
        assertEquals(List.of(node), ring.tooOld());
    }

    @Test
    void theNodeGetsCallsOnceItIsUpgraded() throws IOException, InterruptedException {
        nodes.start(node);
        Ring ring = connect("lmtp");
        ring.awaitFirstAnswers(Duration.ofMinutes(1));
        assertEquals(List.of(node), ring.tooOld());

        nodes.stop(node);
        nodes.start(node, recent());
        nodes.reconnect();

        await(ring, Map.of(node, Weight.FULL));
        assertEquals(List.of(), ring.tooOld());
    }
}
