package io.culver.standalone.server.direct;

import io.culver.lmtp.socket.Listener;
import io.grpc.Attributes;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.inprocess.InProcessSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Both sides of one call of a {@link DirectChannel}. Each side gets its events one at a time: the
 * caller on its executor, the handler on the virtual thread that causes them. So a deadline cancels
 * a running handler's context, but its caller waits until it returns.
 */
final class DirectCall<Q, R> extends ClientCall<Q, R> {
    private static final Attributes CONNECTION =
            Attributes.newBuilder()
                    .set(
                            Grpc.TRANSPORT_ATTR_REMOTE_ADDR,
                            new InProcessSocketAddress("this process"))
                    .build();
    private static final Logger log = LoggerFactory.getLogger(DirectCall.class);

    private final DirectServer server;
    private final ServerMethodDefinition<Q, R> method;
    private final Executor callerEvents;
    private final Context callerContext = Context.current();
    private final Context.CancellableContext context;
    private final Context.CancellationListener cancellation = this::contextEnded;
    private final MessagePipe<Q> requests =
            new MessagePipe<>(this::handleRequest, this::handlerFailed);
    private final MessagePipe<R> responses =
            new MessagePipe<>(this::takeResponse, it -> cancel("the caller failed", it));
    private final AtomicBoolean isOver = new AtomicBoolean();
    private volatile boolean isCancelled;
    private volatile Listener<R> caller = new Listener<>() {};

    /** Used only by the handler's events. */
    private ServerCall.Listener<Q> handler = new ServerCall.Listener<>() {};

    DirectCall(
            DirectServer server,
            ServerMethodDefinition<Q, R> method,
            Executor callerEvents,
            @Nullable Deadline deadline) {
        this.server = server;
        this.method = method;
        this.callerEvents = callerEvents;
        Deadline inherited = callerContext.getDeadline();
        context =
                server.context(
                        deadline == null || (inherited != null && inherited.isBefore(deadline))
                                ? inherited
                                : deadline);
    }

    @Override
    public void start(Listener<R> listener, Metadata headers) {
        caller = listener;
        if (!server.begin(this)) {
            abort(DirectServer.STOPPED);
            return;
        }
        callerContext.addListener(cancellation, Runnable::run);
        context.addListener(cancellation, Runnable::run);
        requests.add(
                whileOpen(() ->
                        handler =
                                method.getServerCallHandler()
                                        .startCall(new HandlerSide(), headers)));
        runHandler();
    }

    @Override
    public void request(int count) {
        if (responses.request(count)) {
            requests.add(whileOpen(() -> handler.onReady()));
            runHandler();
        }
        runCaller();
    }

    @Override
    public boolean isReady() {
        return requests.isReady();
    }

    @Override
    public void sendMessage(Q request) {
        requests.send(request);
        runHandler();
    }

    @Override
    public void halfClose() {
        requests.close(whileOpen(() -> handler.onHalfClose()));
        runHandler();
    }

    @Override
    public void cancel(@Nullable String why, @Nullable Throwable cause) {
        abort(Status.CANCELLED.withDescription(why).withCause(cause));
    }

    private void contextEnded(Context ended) {
        if (!isOver.get()) {
            abort(Contexts.statusFromCancelled(ended));
        }
    }

    /** Ends the call with this status, without waiting for the handler. */
    void abort(Status status) {
        responses.abort(() -> caller.onClose(status, new Metadata()));
        if (isOver.compareAndSet(false, true)) {
            isCancelled = true;
            context.cancel(status.asRuntimeException());
            finish(() -> handler.onCancel());
        }
        runCaller();
    }

    private void finish(Runnable lastEvent) {
        callerContext.removeListener(cancellation);
        requests.abort(() -> {});
        requests.add(() -> {
            try {
                lastEvent.run();
            } finally {
                context.close();
                server.end(this);
            }
        });
        runHandler();
    }

    private Runnable whileOpen(Runnable event) {
        return () -> {
            if (!isOver.get()) {
                event.run();
            }
        };
    }

    private void handleRequest(Q request) {
        if (!isOver.get()) {
            handler.onMessage(request);
        }
    }

    private void takeResponse(R response) {
        caller.onMessage(response);
    }

    private void handlerFailed(Throwable failure) {
        log.atError()
                .setCause(failure)
                .addKeyValue("method", method.getMethodDescriptor().getFullMethodName())
                .log("gRPC call failed unexpectedly");
        if (!isOver.get()) {
            abort(Status.UNKNOWN);
        }
    }

    private void runHandler() {
        if (Thread.currentThread().isVirtual()) {
            context.run(requests::deliver);
        } else {
            server.threads().execute(() -> context.run(requests::deliver));
        }
    }

    private void runCaller() {
        callerEvents.execute(() -> callerContext.run(responses::deliver));
    }

    private final class HandlerSide extends ServerCall<Q, R> {
        @Override
        public void request(int count) {
            if (requests.request(count)
                    && !getMethodDescriptor().getType().clientSendsOneMessage()) {
                responses.signal(caller::onReady);
                runCaller();
            }
            runHandler();
        }

        @Override
        public void sendHeaders(Metadata headers) {
            responses.signal(() -> caller.onHeaders(headers));
            runCaller();
        }

        @Override
        public void sendMessage(R response) {
            responses.send(response);
            runCaller();
        }

        @Override
        public boolean isReady() {
            return responses.isReady();
        }

        /** As between processes, the caller does not get the cause. */
        @Override
        public void close(Status status, Metadata trailers) {
            if (isOver.compareAndSet(false, true)) {
                responses.close(() -> caller.onClose(status.withCause(null), trailers));
                runCaller();
                finish(() -> handler.onComplete());
            }
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }

        @Override
        public Attributes getAttributes() {
            return CONNECTION;
        }

        @Override
        public MethodDescriptor<Q, R> getMethodDescriptor() {
            return method.getMethodDescriptor();
        }
    }
}
