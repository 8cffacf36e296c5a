package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.culver.accounts.access.Grant;
import io.culver.accounts.session.Grants;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.proto.IdCodec;
import io.culver.proto.log.AuditLine;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.DialoguesGrpc;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.trust.Caller;
import io.culver.proto.trust.GrantHeader;
import io.culver.proto.trust.ProcessName;
import io.culver.proto.trust.ProcessRole;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Refuses calls of a front end for accounts for which it has no grant. Processes that deliver mail
 * need no grant, but may not read or replace messages. Calls without TLS pass, as do those of other
 * roles, whose methods are limited by {@link io.culver.proto.trust.MethodCallers}.
 */
public final class GrantCheck implements ServerInterceptor {
    /** What front ends may call without a grant: the methods that they need before a login. */
    static final Set<MethodDescriptor<?, ?>> WITHOUT_GRANT =
            Set.of(
                    AdmissionGrpc.getEndAttemptMethod(),
                    DirectoryGrpc.getLogInMethod(),
                    DialoguesGrpc.getFollowMethod(),
                    DirectoryGrpc.getBeginScramMethod(),
                    DirectoryGrpc.getRenewMethod());

    private final Grants grants;
    private final Clock clock;
    private final MeterRegistry meters;

    public GrantCheck(Grants grants, Clock clock, MeterRegistry meters) {
        this.grants = grants;
        this.clock = clock;
        this.meters = meters;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        Optional<ProcessName> process = Caller.of(call).map(Caller::name);
        if (process.filter(it -> it.role() == ProcessRole.LMTP).isPresent()) {
            return new CheckedCall<>(
                    next.startCall(call, headers),
                    request -> checkDelivery(call, process.get().toString(), request));
        }
        Optional<ProcessName> caller = process.filter(it -> needsGrants(it.role()));
        if (caller.isEmpty() || WITHOUT_GRANT.contains(call.getMethodDescriptor())) {
            return next.startCall(call, headers);
        }
        String frontEnd = caller.get().toString();
        if (call.getMethodDescriptor().equals(ChangesGrpc.getWatchMethod())) {
            return new GrantedWatch<>(
                            call, (account, token) -> check(call, frontEnd, account, token), clock)
                    .start(headers, next);
        }
        byte[] token = Objects.requireNonNullElse(headers.get(GrantHeader.KEY), new byte[0]);
        return new CheckedCall<>(
                next.startCall(call, headers),
                request -> check(call, frontEnd, request, Octets.wrap(token)));
    }

    private static boolean needsGrants(ProcessRole role) {
        return switch (role) {
            case FRONTEND_IMAP -> true;
            case FRONTEND_HTTP, LMTP, MAILBOX, SEARCH -> false;
        };
    }

    private void checkDelivery(ServerCall<?, ?> call, String process, Message request) {
        if (request instanceof AppendRequest append && append.getStart().hasReplaced()) {
            throw refused(call, process, "delivery that replaces a message");
        }
        if (request instanceof AppendRequest append && append.getStart().hasCatchUp()) {
            throw refused(call, process, "delivery that reads a mailbox");
        }
    }

    private void check(ServerCall<?, ?> call, String frontEnd, Message request, Octets token) {
        ByteString account =
                RequestAccount.in(request)
                        .orElseThrow(() -> refused(call, frontEnd, "request without an account"));
        Grant grant = check(call, frontEnd, account, token);
        if (RequestAccount.isChange(request) && !grant.rights().contains(Grant.Right.WRITE)) {
            throw refused(call, frontEnd, "grant for reading only");
        }
    }

    private Grant check(ServerCall<?, ?> call, String frontEnd, ByteString account, Octets token) {
        Grant grant;
        try {
            grant = grants.check(token, frontEnd);
        } catch (MailException refusal) {
            if (refusal.error() != MailError.PERMISSION_DENIED) {
                throw refusal; // the store does not answer
            }
            throw refused(call, frontEnd, String.valueOf(refusal.getMessage()));
        }
        AccountId user = IdCodec.accountUse(account).user();
        if (!grant.account().equals(user)) {
            throw refused(call, frontEnd, "grant for another account");
        }
        return grant;
    }

    private MailException refused(ServerCall<?, ?> call, String frontEnd, String reason) {
        String method = call.getMethodDescriptor().getFullMethodName();
        meters.counter("culver_refused_calls_total", "method", method).increment();
        new AuditLine(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
                .event("api", "call", false)
                .reason(reason)
                .with("tls.client.x509.alternative_names", frontEnd)
                .with("method", method)
                .log("Call refused");
        return new MailException(MailError.PERMISSION_DENIED, reason);
    }

    /** Checks the first request of a call before its handler sees it. */
    private static final class CheckedCall<Q> extends SimpleForwardingServerCallListener<Q> {
        private final Consumer<Message> check;
        private boolean isChecked;
        private boolean isRefused;

        CheckedCall(ServerCall.Listener<Q> handler, Consumer<Message> check) {
            super(handler);
            this.check = check;
        }

        @Override
        public void onMessage(Q request) {
            if (!isChecked) {
                isChecked = true;
                isRefused = true; // unless the check returns
                check.accept((Message) request);
                isRefused = false;
            }
            if (!isRefused) {
                super.onMessage(request);
            }
        }

        @Override
        public void onHalfClose() {
            if (!isRefused) {
                super.onHalfClose();
            }
        }
    }
}
