package io.culver.node.feature.standby.grpc;

import io.culver.mailbox.peer.StoreCopy;
import io.culver.model.MailError;
import io.culver.model.MailException;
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
import java.util.Optional;

/**
 * Refuses the calls that front ends make for users while the site is not the primary, or its store
 * is closed. All other calls are accepted, so search nodes continue to index at a standby.
 *
 * <p>{@link MethodCallers} declares which they are. The check uses the role that the node knows,
 * and reads nothing once the store is open. The store checks the role again before each write.
 */
public record RoleCheck(KnownSite site, StoreCopy copy) implements ServerInterceptor {

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String method = call.getMethodDescriptor().getFullMethodName();
        Optional<MailException> reason =
                MethodCallers.needsPrimary(method) ? refusal() : Optional.empty();
        if (reason.isEmpty()) {
            return next.startCall(call, headers);
        }
        StatusRuntimeException refusal = GrpcErrors.toStatus(reason.get());
        Metadata trailers = Objects.requireNonNullElseGet(refusal.getTrailers(), Metadata::new);
        call.close(refusal.getStatus(), trailers);
        return new ServerCall.Listener<>() {}; // ignores the requests of the closed call
    }

    private Optional<MailException> refusal() {
        Site known = site.known();
        if (!known.serves()) {
            return Optional.of(known.refusal());
        }
        try {
            return copy.isClosed() ? Optional.of(closed()) : Optional.empty();
        } catch (MailException failure) {
            return Optional.of(failure);
        }
    }

    private static MailException closed() {
        return new MailException(
                MailError.UNAVAILABLE,
                "The store was restored, and waits for 'culver cluster adopt'");
    }
}
