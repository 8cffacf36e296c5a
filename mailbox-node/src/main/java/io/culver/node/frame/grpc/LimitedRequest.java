package io.culver.node.frame.grpc;

import io.culver.proto.GrpcErrors;
import io.culver.storage.cassandra.WriteDeadline;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** The caller's side of one {@link TimeLimit}. */
final class LimitedRequest extends ClientStreamTracer.Factory implements ClientInterceptor {
    private static final Duration STEP = Duration.ofMillis(100);

    private final Clock clock;
    private final Instant end;
    private final boolean mayLeaveHangingNode;
    private volatile boolean wasSent;

    LimitedRequest(Clock clock, boolean mayLeaveHangingNode) {
        this.clock = clock;
        this.end = clock.instant().plus(TimeLimit.OF_CHANGE);
        this.mayLeaveHangingNode = mayLeaveHangingNode;
    }

    /** Makes the call, which gets the time limit, and must pass through this interceptor. */
    <T> Replies<T> send(Function<Instant, Replies<T>> call) {
        Replies<T> first = call.apply(end);
        first.onFailure(failure -> {
            awaitEnd(failure);
            return TimeLimit.timeOfRefusal(failure).flatMap(it -> sendAgain(call, it));
        });
        return first;
    }

    /** A node whose clock is ahead gets the rest of the time by that clock. */
    private <T> Optional<Replies<T>> sendAgain(
            Function<Instant, Replies<T>> call, Instant timeOfNode) {
        Duration left = Duration.between(clock.instant(), end);
        if (!left.isPositive()) {
            return Optional.empty();
        }
        Replies<T> second = call.apply(timeOfNode.plus(left));
        second.onFailure(failure -> {
            awaitEnd(failure);
            return Optional.empty();
        });
        return Optional.of(second);
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withStreamTracerFactory(this));
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(
            ClientStreamTracer.StreamInfo stream, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void outboundMessage(int number) {
                wasSent = true;
            }
        };
    }

    /**
     * A node that hangs can wake and carry the request out until the limit. So its loss is reported
     * only then, and whatever the caller does next comes later.
     */
    private void awaitEnd(StatusException failure) {
        StatusRuntimeException cause = GrpcErrors.unchecked(failure);
        if (!mayLeaveHangingNode
                || !wasSent
                || GrpcErrors.refusal(cause).isPresent()
                || !GrpcErrors.isNodeLost(cause)) {
            return;
        }
        // The steps are counted, as the clock may be set back.
        long steps = TimeLimit.UNTIL_LAST_EFFECT.dividedBy(STEP);
        Instant lastEffect = end.plus(WriteDeadline.WINDOW);
        while (steps-- >= 0 && !clock.instant().isAfter(lastEffect)) {
            LockSupport.parkNanos(STEP.toNanos());
        }
    }
}
