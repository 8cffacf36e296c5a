package io.culver.node.grpc;

import io.culver.proto.GrpcErrors;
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
import java.util.concurrent.locks.LockSupport;

/**
 * A request whose node may hang. Such a node can wake and carry it out until its {@link TimeLimit}
 * is over. So the loss is reported only then: whatever the caller does next comes later.
 */
final class LostRequest extends ClientStreamTracer.Factory implements ClientInterceptor {
    private static final Duration STEP = Duration.ofMillis(100);

    private final Clock clock;
    private final Instant end;
    private volatile boolean wasSent;

    LostRequest(Clock clock, Instant end) {
        this.clock = clock;
        this.end = end;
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

    /** Returns at once if the node has answered, or no node has got the request. */
    void awaitEnd(StatusException failure) {
        StatusRuntimeException cause = GrpcErrors.unchecked(failure);
        if (!wasSent || GrpcErrors.refusal(cause).isPresent() || !GrpcErrors.isNodeLost(cause)) {
            return;
        }
        // The steps are counted, as the clock may be set back.
        long steps = TimeLimit.OF_CHANGE.dividedBy(STEP);
        while (steps-- >= 0 && !clock.instant().isAfter(end)) {
            LockSupport.parkNanos(STEP.toNanos());
        }
    }
}
