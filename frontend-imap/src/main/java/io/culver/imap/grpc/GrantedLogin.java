package io.culver.imap.grpc;

import com.google.protobuf.ByteString;
import io.culver.model.Origin;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionEndReason;
import io.culver.model.login.SessionFilter;
import io.culver.model.time.Clocks;
import io.culver.proto.mailbox.v1.Grant;
import io.culver.proto.trust.GrantHeader;
import io.culver.proto.trust.OriginHeader;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One login and its current grant, which is sent with each of its calls; changes also describe the
 * client.
 */
final class GrantedLogin implements ClientInterceptor {
    private final Identity identity;
    private final LoginClient client;
    private final long began;
    private final String key;
    private final Clock clock;
    private volatile byte[] token = {};
    private volatile Instant renewal = Instant.MIN;
    private volatile ByteString reminder = ByteString.EMPTY;

    /** The node that has this login's password in its cache; empty if that is unknown. */
    private volatile String remindedNode = "";

    private volatile String session = "";
    private volatile String program;
    private volatile Optional<Consumer<SessionEndReason>> onEnd = Optional.empty();

    /**
     * A login that has succeeded.
     *
     * @param key by which it was routed, as the next login of its client will be
     * @param began when it was requested, as {@link System#nanoTime}
     */
    GrantedLogin(
            Identity identity,
            LoginClient client,
            String key,
            Grant grant,
            long began,
            Clock clock) {
        this.clock = Clocks.neverBack(clock);
        this.key = key;
        this.identity = identity;
        this.client = client;
        this.program = client.program();
        this.began = began;
        renew(grant);
    }

    /** Takes the next grant. It is renewed after a third of its time. */
    void renew(Grant grant) {
        token = grant.getToken().toByteArray();
        if (!grant.getReminder().isEmpty()) {
            reminder = grant.getReminder();
        }
        renewal = clock.instant().plus(Duration.ofSeconds(grant.getSeconds()).dividedBy(3));
    }

    boolean isDue() {
        return !clock.instant().isBefore(renewal)
                || (remindedNode.isEmpty() && !reminder.isEmpty());
    }

    String key() {
        return key;
    }

    ByteString reminder() {
        return reminder;
    }

    void reminded(String node) {
        remindedNode = node;
    }

    /**
     * Makes a renewal due if this user's logins now go to a node that may not know the password.
     */
    void routedTo(String node) {
        if (!node.equals(remindedNode)) {
            remindedNode = "";
        }
    }

    ByteString token() {
        return ByteString.copyFrom(token);
    }

    Identity identity() {
        return identity;
    }

    /** Whether the login was requested before this time, as {@link System#nanoTime}. */
    boolean beganBefore(long time) {
        return began - time < 0;
    }

    /**
     * Names the session, and sets who is notified if it must end.
     *
     * @param name of its connection
     */
    void begin(String name, Consumer<SessionEndReason> listener) {
        session = name;
        onEnd = Optional.of(listener);
    }

    void identify(String name) {
        program = name;
    }

    /** Whether the session was not yet notified of its end. It may take seconds to close. */
    boolean lasts() {
        return onEnd.isPresent();
    }

    boolean matches(SessionFilter filter) {
        return filter.matches(identity, session);
    }

    /** Notifies the session that it must end. Only the first call has an effect. */
    void end(SessionEndReason reason) {
        Optional<Consumer<SessionEndReason>> listener = onEnd;
        onEnd = Optional.empty();
        listener.ifPresent(it -> it.accept(reason));
    }

    /** This login for operators. The service adds the name of the front end. */
    OpenSession describe() {
        var current = new LoginClient(client.address(), client.mechanism(), client.tls(), program);
        return new OpenSession(
                session,
                identity.user(),
                identity.credential(),
                current,
                Duration.ofNanos(System.nanoTime() - began),
                "");
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {

                headers.put(GrantHeader.KEY, token);
                if (OriginHeader.belongsTo(method)) {
                    var described = new Origin.Client(program, Optional.of(client.address()));
                    OriginHeader.put(described, headers);
                }
                super.start(listener, headers);
            }
        };
    }
}
