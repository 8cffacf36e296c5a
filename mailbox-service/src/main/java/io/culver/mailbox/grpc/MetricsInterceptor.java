package io.culver.mailbox.grpc;

import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.proto.GrpcErrors;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Records the duration of every call as {@code rpc_seconds{method,result}}. The result is that of
 * {@link #result}.
 */
public final class MetricsInterceptor implements ServerInterceptor {
    private final MeterRegistry meters;

    public MetricsInterceptor(MeterRegistry meters) {
        this.meters = meters;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var timed = new TimedCall<>(call);
        return new SimpleForwardingServerCallListener<>(next.startCall(timed, headers)) {
            @Override
            public void onCancel() {
                timed.stop(Status.Code.CANCELLED.name());
                super.onCancel();
            }
        };
    }

    private final class TimedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private final Timer.Sample sample = Timer.start(meters);
        private final AtomicBoolean isStopped = new AtomicBoolean();

        TimedCall(ServerCall<Q, R> call) {
            super(call);
        }

        /** May be called twice, as the handler of a cancelled call may still close it. */
        void stop(String result) {
            if (isStopped.compareAndSet(false, true)) {
                String method = getMethodDescriptor().getFullMethodName();
                sample.stop(meters.timer("rpc_seconds", "method", method, "result", result));
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            stop(result(status, trailers));
            super.close(status, trailers);
        }
    }

    /** The kind of a refusal, otherwise the gRPC status. */
    static String result(Status status, Metadata trailers) {
        if (status.isOk()) {
            return status.getCode().name();
        }
        return GrpcErrors.refusal(status.asRuntimeException(trailers))
                .map(MetricsInterceptor::result)
                .orElseGet(() -> status.getCode().name());
    }

    /** Alerts take UNAVAILABLE for an outage of the store, and these two refusals are none. */
    private static String result(MailException refusal) {
        if (refusal.has(Cause.INDEX_NOT_READY)) {
            return "INDEXING";
        }
        return refusal.isOverload() ? "BUSY" : refusal.error().name();
    }
}
