package io.culver.proto;

import com.google.protobuf.ByteString;
import io.culver.model.AccountId;
import io.culver.model.DomainName;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import io.culver.proto.mailbox.v1.Session;
import io.culver.proto.mailbox.v1.SessionEnd;
import io.culver.proto.mailbox.v1.SessionRange;
import java.time.Duration;
import java.util.stream.Collectors;

/** Sessions at front ends. */
public final class SessionCodec {
    private SessionCodec() {}

    public static Session encode(OpenSession session) {
        return Session.newBuilder()
                .setName(session.name())
                .setUser(session.user().value())
                .setCredential(session.credential())
                .setClient(LoginCodec.encode(session.client()))
                .setAgeMilliseconds(session.age().toMillis())
                .setFrontEnd(session.frontEnd())
                .build();
    }

    public static OpenSession decode(Session message) {
        return new OpenSession(
                message.getName(),
                NameCodec.loginName(message.getUser()),
                message.getCredential(),
                LoginCodec.decode(message.getClient()),
                Duration.ofMillis(message.getAgeMilliseconds()),
                message.getFrontEnd());
    }

    public static io.culver.proto.mailbox.v1.SessionFilter encode(SessionFilter filter) {
        var message = io.culver.proto.mailbox.v1.SessionFilter.newBuilder();
        switch (filter) {
            case SessionFilter.All() -> message.setAll(true);
            case SessionFilter.OfAccount(var account) ->
                    message.setAccountId(IdCodec.encode(account));
            case SessionFilter.OfCredential(var account, var credential) ->
                    message.setAccountId(IdCodec.encode(account)).setCredential(credential);
            case SessionFilter.OfDomains some -> message.setRange(encode(some.asRange()));
            case SessionFilter.Named(var session) -> message.setSession(session);
            case SessionFilter.Range range -> message.setRange(encode(range));
        }
        return message.build();
    }

    private static SessionRange encode(SessionFilter.Range range) {
        return SessionRange.newBuilder()
                .setFrom(range.from())
                .setLimit(range.limit())
                .addAllDomains(range.domains().stream().map(DomainName::value).toList())
                .setWithoutDomain(range.withoutDomain())
                .build();
    }

    public static SessionFilter decode(io.culver.proto.mailbox.v1.SessionFilter message) {
        if (message.hasRange()) {
            SessionRange range = message.getRange();
            return new SessionFilter.Range(
                    range.getFrom(),
                    range.getLimit(),
                    range.getDomainsList().stream()
                            .map(DomainName::new)
                            .collect(Collectors.toSet()),
                    range.getWithoutDomain());
        }
        if (message.getAll()) {
            return new SessionFilter.All();
        }
        ByteString id = message.getAccountId();
        if (id.isEmpty()) {
            return new SessionFilter.Named(message.getSession());
        }
        AccountId account = IdCodec.accountId(id);
        return message.getCredential().isEmpty()
                ? new SessionFilter.OfAccount(account)
                : new SessionFilter.OfCredential(account, message.getCredential());
    }

    public static SessionEnd.Reason encode(SessionEndReason reason) {
        return switch (reason) {
            case EXPIRED -> SessionEnd.Reason.REASON_UNSPECIFIED;
            case NEW_PASSWORD -> SessionEnd.Reason.NEW_PASSWORD;
            case CREDENTIAL_REVOKED -> SessionEnd.Reason.CREDENTIAL_REVOKED;
            case ACCOUNT_DISABLED -> SessionEnd.Reason.ACCOUNT_DISABLED;
            case ACCOUNT_DELETED -> SessionEnd.Reason.ACCOUNT_DELETED;
            case OPERATOR -> SessionEnd.Reason.OPERATOR;
        };
    }

    /** Reasons that this version does not know count as {@code EXPIRED}. */
    public static SessionEndReason decode(SessionEnd.Reason message) {
        return switch (message) {
            case REASON_UNSPECIFIED, UNRECOGNIZED -> SessionEndReason.EXPIRED;
            case NEW_PASSWORD -> SessionEndReason.NEW_PASSWORD;
            case CREDENTIAL_REVOKED -> SessionEndReason.CREDENTIAL_REVOKED;
            case ACCOUNT_DISABLED -> SessionEndReason.ACCOUNT_DISABLED;
            case ACCOUNT_DELETED -> SessionEndReason.ACCOUNT_DELETED;
            case OPERATOR -> SessionEndReason.OPERATOR;
        };
    }
}
