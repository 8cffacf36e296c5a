package io.culver.standalone.server.direct;

import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The methods that a {@link DirectChannel} calls, and its running calls. Thread-safe. */
final class DirectServer {
    static final Status STOPPED = Status.UNAVAILABLE.withDescription("the service has stopped");

    /**
     * Without the method's type, which a caller may change to have its requests flushed together.
     */
    private record Key(String name, MethodDescriptor.Marshaller<?> requests) {
        Key(MethodDescriptor<?, ?> method) {
            this(method.getFullMethodName(), method.getRequestMarshaller());
        }
    }

    private final Map<Key, ServerMethodDefinition<?, ?>> methods;
    private final Executor threads;
    private final ScheduledThreadPoolExecutor deadlines =
            new ScheduledThreadPoolExecutor(
                    1,
                    Thread.ofPlatform().daemon().name("deadlines").factory(),
                    (_, _) -> {}); // after the stop, begin() refuses the call
    private final Set<DirectCall<?, ?>> running = ConcurrentHashMap.newKeySet();
    private final CountDownLatch drained = new CountDownLatch(1);
    private volatile boolean isStopping;

    DirectServer(List<ServerServiceDefinition> services, Set<MethodType> types, Executor threads) {
        this.threads = threads;
        methods =
                services.stream()
                        .flatMap(it -> it.getMethods().stream())
                        .filter(it -> types.contains(it.getMethodDescriptor().getType()))
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        it -> new Key(it.getMethodDescriptor()), it -> it));
        deadlines.setRemoveOnCancelPolicy(true);
        // A new deadline wakes the thread only if it is the earliest, which this prevents.
        var _ = deadlines.scheduleWithFixedDelay(() -> {}, 0, 2, TimeUnit.SECONDS);
    }

    @SuppressWarnings("unchecked") // a definition has the types of its descriptor
    <Q, R> @Nullable ServerMethodDefinition<Q, R> find(MethodDescriptor<Q, R> method) {
        return (ServerMethodDefinition<Q, R>) methods.get(new Key(method));
    }

    Executor threads() {
        return threads;
    }

    /** A handler's context. As between processes, it has none of the caller's values. */
    Context.CancellableContext context(@Nullable Deadline deadline) {
        return deadline == null
                ? Context.ROOT.withCancellation()
                : Context.ROOT.withDeadline(deadline, deadlines);
    }

    /** Returns whether the call may run. In both cases, {@link #end} must follow. */
    boolean begin(DirectCall<?, ?> call) {
        running.add(call);
        return !isStopping;
    }

    void end(DirectCall<?, ?> call) {
        running.remove(call);
        if (isStopping && running.isEmpty()) {
            drained.countDown();
        }
    }

    /** Refuses new calls, waits for the others, and cancels those that take too long. */
    void stop(Duration drain) throws InterruptedException {
        isStopping = true;
        try {
            if (!running.isEmpty()) {
                var _ = drained.await(drain.toNanos(), TimeUnit.NANOSECONDS);
            }
        } finally {
            running.forEach(it -> it.abort(STOPPED));
            deadlines.shutdownNow();
        }
    }
}
