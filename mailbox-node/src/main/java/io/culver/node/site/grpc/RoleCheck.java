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

/**
 * Refuses the calls that front ends make for users, unless the site is the primary. All other calls
 * are accepted in every role, so search nodes continue to index at a standby.
 *
 * <p>It uses the role that the node knows, and reads nothing. The store checks the role again
 * before each write.
 */
public record RoleCheck(KnownSite site) implements ServerInterceptor {
    /** Each method of these services is for users, except {@link #FOR_SEARCH_NODES}. */
    private static final String USER_SERVICES =
            "(Directory|Submission|Quotas|Emails|JmapUsers|Filters|Mailboxes|Maildrops|Messages|Operations)";

    /** The methods of Directory and Messages that a search node needs to build an index. */
    private static final String FOR_SEARCH_NODES = "AccountIds$|Describe$|Read$";

    /** The methods of the service Changes that return a mailbox's changes to a front end. */
    private static final String USER_CHANGES = "Changes/(Since|News|Vanished)";

    /** Matches the full names of the methods that only a primary serves. */
    static final Pattern ONLY_AT_PRIMARY =
            Pattern.compile(
                    "culver\\.mailbox\\.v1\\.(%s/(?!%s).*|%s)"
                            .formatted(USER_SERVICES, FOR_SEARCH_NODES, USER_CHANGES));

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Site known = site.known();
        String method = call.getMethodDescriptor().getFullMethodName();
        if (known.serves() || !ONLY_AT_PRIMARY.matcher(method).matches()) {
            return next.startCall(call, headers);
        }
        StatusRuntimeException refusal = GrpcErrors.toStatus(known.refusal());
        Metadata trailers = Objects.requireNonNullElseGet(refusal.getTrailers(), Metadata::new);
        call.close(refusal.getStatus(), trailers);
        return new ServerCall.Listener<>() {}; // ignores the requests of the closed call
    }
}
