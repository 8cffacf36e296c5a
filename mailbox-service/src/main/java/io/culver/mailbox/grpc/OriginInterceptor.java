package io.culver.mailbox.grpc;

import io.culver.accounts.access.Grant;
import io.culver.accounts.session.Grants;
import io.culver.mailbox.limits.OriginLimits;
import io.culver.mailbox.owner.CallClaim;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.model.Octets;
import io.culver.model.Origin;
import io.culver.proto.log.LogFacts;
import io.culver.proto.log.LogText;
import io.culver.proto.trust.Caller;
import io.culver.proto.trust.GrantHeader;
import io.culver.proto.trust.OriginHeader;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;

/**
 * Sets the {@link CallOrigin} of the changes that front ends request. A login's session and
 * credential come from its grant, which {@link GrantCheck} compares with the request. So a front
 * end cannot name the session of another user, nor pose as a delivery or an operator.
 */
public final class OriginInterceptor implements ServerInterceptor {
    /** For calls with the administration token. Those of a task name who has started it. */
    public static final ServerInterceptor OF_OPERATORS =
            new ServerInterceptor() {
                @Override
                public <Q, R> ServerCall.Listener<Q> interceptCall(
                        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                    Origin origin =
                            OriginHeader.read(headers) instanceof Origin.Operator named
                                    ? named
                                    : new Origin.Operator();
                    return Contexts.interceptCall(
                            CallClaim.addTo(CallOrigin.of(origin), headers), call, headers, next);
                }
            };

    private final Grants grants;

    public OriginInterceptor(Grants grants) {
        this.grants = grants;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return OriginHeader.belongsTo(call.getMethodDescriptor())
                ? Contexts.interceptCall(withOrigin(call, headers), call, headers, next)
                : next.startCall(call, headers);
    }

    private Context withOrigin(ServerCall<?, ?> call, Metadata headers) {
        Origin claimed = OriginHeader.read(headers);
        byte[] token = headers.get(GrantHeader.KEY);
        if (token != null) {
            String frontEnd = Caller.of(call).map(it -> it.name().toString()).orElse("");
            return grants.read(Octets.wrap(token), frontEnd)
                    .map(grant -> CallOrigin.of(login(grant, claimed), grant.user()))
                    .orElseGet(() -> CallOrigin.of(Origin.UNKNOWN));
        }
        return CallOrigin.of(withoutLogin(claimed));
    }

    private static Origin withoutLogin(Origin claimed) {
        String session = name(LogFacts.current().values().getOrDefault(LogFacts.SESSION, ""));
        return switch (claimed) {
            case Origin.Delivery _ -> new Origin.Delivery(session);
            case Origin.Filter _ -> new Origin.Filter(session);
            case Origin.Login _, Origin.Operator _, Origin.Unknown _ -> Origin.UNKNOWN;
        };
    }

    private static Origin login(Grant grant, Origin claimed) {
        Origin.Client client =
                claimed instanceof Origin.Login login ? login.client() : Origin.Client.UNKNOWN;
        String program = LogText.of(client.program(), OriginLimits.PROGRAM_LENGTH);
        return new Origin.Login(
                name(grant.session()),
                grant.began(),
                grant.identity().credential(),
                new Origin.Client(program, client.address()));
    }

    private static String name(String session) {
        return LogText.of(session, OriginLimits.SESSION_LENGTH);
    }
}
