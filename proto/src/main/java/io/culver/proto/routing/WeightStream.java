package io.culver.proto.routing;

import io.culver.proto.mailbox.v1.FollowWeightRequest;
import io.culver.proto.mailbox.v1.NodeWeight;
import io.culver.proto.mailbox.v1.WeightsGrpc;
import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Receives the {@link Weight} of one node while it is connected. Confined to the channel's
 * synchronization context; the listener is called there, too.
 */
final class WeightStream implements StreamObserver<NodeWeight> {
    private static final int RETRY_SECONDS = 5;

    private final Channel node;
    private final FollowWeightRequest request;
    private final LoadBalancer.Helper helper;
    private final Consumer<Weight> listener;
    private final Runnable ifTooOld;
    private final boolean usesTls;

    /** Not the current context: that may belong to any call, and would end the stream with it. */
    private final Context.CancellableContext context = Context.ROOT.withCancellation();

    private boolean hasWeight;
    private boolean mayBeTooOld;
    private NodeWeight last = NodeWeight.getDefaultInstance();

    WeightStream(
            Channel node,
            LoadBalancer.Helper helper,
            Ring ring,
            Consumer<Weight> listener,
            Runnable ifTooOld) {
        this.request =
                ring.introduction()
                        .map(Introduction::request)
                        .orElseGet(FollowWeightRequest::getDefaultInstance);
        this.node = node;
        this.helper = helper;
        this.listener = listener;
        this.usesTls = ring.usesTls();
        this.ifTooOld = ifTooOld;
    }

    /** Opens the stream, unless the node turns out to be too old. */
    void start() {
        var probe =
                new ReleaseProbe(
                        node,
                        request.getRole(),
                        usesTls,
                        () -> whileOpen(this::open),
                        () -> whileOpen(this::openInDoubt),
                        () -> whileOpen(ifTooOld));
        context.run(probe::start);
    }

    private void openInDoubt() {
        mayBeTooOld = true;
        open();
    }

    /** Whether only the report of another node can show that this one is too old. */
    boolean mayBeTooOld() {
        return mayBeTooOld;
    }

    boolean reportsTooOld(String other) {
        return last.getTooOldList().contains(other);
    }

    /** Whether the node has judged other nodes, but not this one yet. */
    boolean withholds(String other) {
        return last.hasAccepted() && !last.getAccepted().getNamesList().contains(other);
    }

    private void open() {
        if (!context.isCancelled()) {

            context.run(() -> WeightsGrpc.newStub(node).follow(request, this));
        }
    }

    void close() {
        context.close();
    }

    @Override
    public void onNext(NodeWeight message) {
        Weight weight =
                message.getWithdrawn()
                        ? Weight.PASSED_OVER
                        : new Weight(
                                Math.clamp(message.getPercent(), 0, 100), message.getLeaving());
        whileOpen(() -> {
            hasWeight = true;
            last = message;
            listener.accept(weight);
        });
    }

    /** A node that has not reported a weight gets the full weight. */
    @Override
    public void onError(Throwable failure) {
        if (Status.fromThrowable(failure).getCode() == Status.Code.UNIMPLEMENTED) {
            whileOpen(ifTooOld);
            return;
        }
        whileOpen(() -> {
            if (!hasWeight) {
                listener.accept(Weight.FULL);
            }

            var _ =
                    helper.getSynchronizationContext()
                            .schedule(
                                    this::open,
                                    RETRY_SECONDS,
                                    TimeUnit.SECONDS,
                                    helper.getScheduledExecutorService());
        });
    }

    /** The node is closing the connection. */
    @Override
    public void onCompleted() {}

    private void whileOpen(Runnable step) {
        helper.getSynchronizationContext()
                .execute(() -> {
                    if (!context.isCancelled()) {
                        step.run();
                    }
                });
    }
}
