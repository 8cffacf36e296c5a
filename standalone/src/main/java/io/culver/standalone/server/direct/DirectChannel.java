package io.culver.standalone.server.direct;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * A channel to a service of this process. A virtual thread that would wait for a call runs the
 * service's interceptors and handler itself. All other calls use the transport: their callers must
 * not block. Thread-safe.
 */
public final class DirectChannel extends Channel {
    private final Channel transport;
    private volatile @Nullable DirectServer server;

    /** Uses only the transport until {@link #serve} is called. */
    public DirectChannel(Channel transport) {
        this.transport = transport;
    }

    /**
     * Calls these services directly, until the result is closed.
     *
     * @param types of the methods to call. Their handlers must not wait for the caller on the
     *     call's thread.
     * @param threads run a handler's events that a platform thread causes, such as a deadline
     * @param drain how long closing waits for running calls before it cancels them
     */
    public AutoCloseable serve(
            List<ServerServiceDefinition> services,
            Set<MethodType> types,
            Executor threads,
            Duration drain) {
        var started = new DirectServer(services, types, threads);
        server = started;
        return () -> {
            server = null;
            started.stop(drain);
        };
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        DirectServer serving = server;
        Executor caller = options.getExecutor(); // blocking stubs set it
        if (serving != null
                && caller != null
                && options.getCredentials() == null
                && Thread.currentThread().isVirtual()) {
            ServerMethodDefinition<Q, R> found = serving.find(method);
            if (found != null) {
                return new DirectCall<>(serving, found, caller, options.getDeadline());
            }
        }
        return transport.newCall(method, options);
    }

    @Override
    public String authority() {
        return transport.authority();
    }
}
