package io.culver.proto.routing;

import io.culver.model.Release;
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

    /** Not the current context: that may belong to any call, and would end the stream with it. */
    private final Context.CancellableContext context = Context.ROOT.withCancellation();

    private boolean hasWeight;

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

        this.ifTooOld = ifTooOld;
    }

    /** Has no deadline: a node that hangs is judged when it continues. */
    void open() {
        if (!context.isCancelled()) {

            context.run(() -> WeightsGrpc.newStub(node).follow(request, this));
        }
    }

    void close() {
        context.close();
    }

    @Override
    public void onNext(NodeWeight message) {
        if (isTooOld(message)) {
            whileOpen(ifTooOld);
            return;
        }
        Weight weight =
                message.getWithdrawn()
                        ? Weight.PASSED_OVER
                        : new Weight(
                                Math.clamp(message.getPercent(), 0, 100), message.getLeaving());
        whileOpen(() -> {
            hasWeight = true;

            listener.accept(weight);
        });
    }

    /** Release 0.7 reports no number, but is the first that has the field {@code accepted}. */
    private static boolean isTooOld(NodeWeight message) {
        int release = message.hasAccepted() ? Release.V0_7.number() : message.getRelease();
        return release < Release.OLDEST_NEIGHBOUR.number();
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
