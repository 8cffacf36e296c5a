package io.culver.node.feature.standby.grpc;

import io.culver.node.feature.standby.store.KnownSite;
import io.culver.node.feature.standby.store.Site;
import io.culver.proto.GrpcErrors;
import io.culver.proto.trust.MethodCallers;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.util.Objects;

/**
 * Refuses the calls that front ends make for users, unless the site is the primary. All other calls
 * are accepted in every role, so search nodes continue to index at a standby.
 *
 * <p>{@link MethodCallers} declares which they are. The check uses the role that the node knows,
 * and reads nothing. The store checks the role again before each write.
 */
public record RoleCheck(KnownSite site) implements ServerInterceptor {

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Site known = site.known();
        String method = call.getMethodDescriptor().getFullMethodName();
        if (known.serves() || !MethodCallers.needsPrimary(method)) {
            return next.startCall(call, headers);
        }
        StatusRuntimeException refusal = GrpcErrors.toStatus(known.refusal());
        Metadata trailers = Objects.requireNonNullElseGet(refusal.getTrailers(), Metadata::new);
        call.close(refusal.getStatus(), trailers);
        return new ServerCall.Listener<>() {}; // ignores the requests of the closed call
    }
}
