package io.culver.proto;

import io.culver.model.LimitException;
import io.culver.model.MailException;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Closes a call whose handler fails by throwing or by {@code onError}. A {@link MailException} gets
 * its status from {@link GrpcErrors}. A gRPC status that is passed to {@code onError} is kept. Any
 * other failure becomes INTERNAL without a description, unless the service can explain it.
 */
public final class ErrorInterceptor implements ServerInterceptor {
    private final Consumer<Throwable> faults;
    private final Consumer<String> limits;
    private final Function<Throwable, Optional<MailException>> explanations;

    /** For a service that has no explanation for any failure. */
    public ErrorInterceptor(Consumer<Throwable> faults, Consumer<String> limits) {
        this(faults, limits, _ -> Optional.empty());
    }

    /**
     * Reports failures and limits.
     *
     * @param faults receives each failure that is not a refusal, for the log
     * @param limits receives the name of each limit that a caller reached, for metrics
     * @param explanations finds the refusal that the caller gets for such a failure
     */
    public ErrorInterceptor(
            Consumer<Throwable> faults,
            Consumer<String> limits,
            Function<Throwable, Optional<MailException>> explanations) {
        this.explanations = explanations;
        this.faults = faults;
        this.limits = limits;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        var guarded = new GuardedCall<>(call);
        try {
            return new GuardedListener<>(next.startCall(guarded, headers), guarded);
        } catch (RuntimeException e) {
            guarded.fail(e);
            return new ServerCall.Listener<>() {};
        }
    }

    /** A call that is closed only once, with a status that reveals no internals. */
    private final class GuardedCall<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private final AtomicBoolean isClosed = new AtomicBoolean();

        GuardedCall(ServerCall<Q, R> call) {
            super(call);
        }

        /** Closes the call after its handler threw. */
        void fail(RuntimeException failure) {
            Optional<MailException> refusal =
                    failure instanceof StatusRuntimeException status
                            ? GrpcErrors.refusal(status)
                            : Optional.empty();
            RuntimeException cause = refusal.isPresent() ? refusal.get() : failure;
            close(Status.UNKNOWN.withCause(cause), new Metadata());
        }

        /**
         * The status has a cause if the handler threw a failure or passed one to {@code onError}.
         */
        @Override
        public void close(Status status, Metadata trailers) {
            switch (status.getCause()) {
                case null -> closeOnce(status, trailers);
                case MailException refusal -> {
                    if (refusal instanceof LimitException hit) {
                        limits.accept(hit.limit());
                    }
                    trailers.merge(GrpcErrors.trailers(refusal));
                    closeOnce(GrpcErrors.status(refusal), trailers);
                }
                case Throwable fault -> {
                    // A handler that continues after its caller has disconnected is expected to
                    // fail.
                    if (!isCancelled()) {
                        faults.accept(fault);
                    }
                    Optional<MailException> refusal = explanations.apply(fault);
                    closeOnce(
                            refusal.map(GrpcErrors::status).orElse(Status.INTERNAL),
                            refusal.map(GrpcErrors::trailers).orElseGet(Metadata::new));
                }
            }
        }

        private void closeOnce(Status status, Metadata trailers) {
            if (isClosed.compareAndSet(false, true)) {
                super.close(status, trailers);
            }
        }
    }

    /** Catches the exceptions of a handler. */
    private static final class GuardedListener<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ErrorInterceptor.GuardedCall<Q, ?> call;

        GuardedListener(ServerCall.Listener<Q> listener, ErrorInterceptor.GuardedCall<Q, ?> call) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            guard(() -> super.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            guard(super::onHalfClose);
        }

        @Override
        public void onReady() {
            guard(super::onReady);
        }

        @Override
        public void onCancel() {
            guard(super::onCancel);
        }

        @Override
        public void onComplete() {
            guard(super::onComplete);
        }

        private void guard(Runnable step) {
            try {
                step.run();
            } catch (RuntimeException e) {
                call.fail(e);
            }
        }
    }
}
