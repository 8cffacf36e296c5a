package io.culver.proto.server;

import io.culver.proto.trust.Caller;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.net.InetSocketAddress;

/**
 * The front end whose call the current thread serves.
 *
 * @param certified the name in its certificate; empty if it has none
 * @param address its IP address; {@code this process} if the call has none
 */
public record CallingFrontEnd(String certified, String address) {
    private static final Context.Key<CallingFrontEnd> KEY =
            Context.keyWithDefault("calling-front-end", new CallingFrontEnd("", "this process"));

    public static CallingFrontEnd current() {
        return KEY.get();
    }

    /** The name for operators. */
    public String shown() {
        return certified.isEmpty() ? address : certified;
    }

    private static CallingFrontEnd of(ServerCall<?, ?> call) {
        return new CallingFrontEnd(
                Caller.of(call).map(it -> it.name().toString()).orElse(""),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
                                instanceof InetSocketAddress internet
                        ? internet.getAddress().getHostAddress()
                        : KEY.get().address());
    }

    /** Makes {@link #current} work in the services to which it is added. */
    public static final class Recognition implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            Context context = Context.current().withValue(KEY, of(call));
            return Contexts.interceptCall(context, call, headers, next);
        }
    }
}
