package io.culver.node.feature.jmap.grpc;

import com.google.protobuf.ByteString;
import io.culver.accounts.access.Grant;
import io.culver.accounts.session.Grants;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.login.Identity;
import io.culver.proto.IdCodec;
import io.culver.proto.trust.Caller;
import io.culver.proto.trust.GrantHeader;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Optional;

/** Passes the login in a call's grant on to its handler. */
public record CallingLogin(Grants grants) implements ServerInterceptor {
    private static final Context.Key<Optional<Identity>> KEY =
            Context.keyWithDefault("login", Optional.empty());

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String frontEnd = Caller.of(call).map(it -> it.name().toString()).orElse("");
        Optional<Identity> login =
                Optional.ofNullable(headers.get(GrantHeader.KEY))
                        .flatMap(it -> grants.read(Octets.wrap(it), frontEnd))
                        .map(Grant::identity);
        return Contexts.interceptCall(Context.current().withValue(KEY, login), call, headers, next);
    }

    /** Fails with {@code PERMISSION_DENIED} unless the account is that of the login. */
    static Identity of(ByteString account) {
        return KEY.get()
                .filter(it -> it.account().equals(IdCodec.accountId(account)))
                .orElseThrow(() ->
                        new MailException(
                                MailError.PERMISSION_DENIED,
                                "The call needs the grant of a login"));
    }
}
