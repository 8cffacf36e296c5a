package io.culver.node.site.grpc;

import io.culver.node.site.store.KnownSite;
import io.culver.node.site.store.Site;
import io.culver.proto.GrpcErrors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.util.Objects;
import java.util.regex.Pattern;

/** Refuses the calls of front ends unless the site is the primary. Search nodes go on indexing. */
public record RoleCheck(KnownSite site) implements ServerInterceptor {
    static final Pattern OF_USERS =
            Pattern.compile(
                    "culver\\.mailbox\\.v1\\.((Directory|Submission|Quotas|Emails|JmapUsers|Filters|Mailboxes|Maildrops|Messages|Operations)/(?!AccountIds$|Describe$|Read$).*|Changes/(Since|News|Vanished))");

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Site now = site.known();
        if (now.serves()
                || !OF_USERS.matcher(call.getMethodDescriptor().getFullMethodName()).matches()) {
            return next.startCall(call, headers);
        }
        StatusRuntimeException refused = GrpcErrors.toStatus(now.refusal());
        call.close(
                refused.getStatus(),
                Objects.requireNonNullElseGet(refused.getTrailers(), Metadata::new));
        return new ServerCall.Listener<>() {};
    }
}
