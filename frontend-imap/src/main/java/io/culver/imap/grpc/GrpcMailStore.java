package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.Account;
import io.culver.imap.store.MailStore;
import io.culver.model.AccountUse;
import io.culver.model.LoginName;
import io.culver.model.OpId;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ScramChallenge;
import io.culver.proto.LoginCodec;
import io.culver.proto.client.Backoff;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AuthenticateRequest;
import io.culver.proto.mailbox.v1.AuthenticateResponse;
import io.culver.proto.mailbox.v1.BeginScramRequest;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.routing.Nodes;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** The mail store of a mailbox service, over gRPC. */
public final class GrpcMailStore implements MailStore, AutoCloseable {

    private final Nodes nodes;
    private final Calls calls;
    private final ChangeSubscriptions subscriptions;
    private final SharedChanges changes = new SharedChanges();

    /**
     * Creates a store that calls these nodes of the mailbox service.
     *
     * @param opIds supplies a new id for every change
     * @param timer reopens broken streams of changes, and renews grants
     */
    public GrpcMailStore(
            Nodes nodes,
            Supplier<OpId> opIds,
            Backoff backoff,
            ScheduledExecutorService timer,
            MeterRegistry meters) {
        this.nodes = nodes;
        this.calls = new Calls(opIds, backoff);
        var logins =
                new GrantedLogins(nodes, timer, FrontendLimits.GRANT_CHECK, this::renewed, meters);
        this.subscriptions = new ChangeSubscriptions(nodes, timer, logins, meters);
    }

    @Override
    public Account logIn(LoginRequest login) {
        long began = System.nanoTime();
        AuthenticateRequest request = LoginCodec.encode(login);
        String key = routingKey(request);
        Channel node = nodes.ofKey(key);
        AuthenticateResponse response =
                calls.read(() ->
                        Calls.within(CallLimits.CALL, DirectoryGrpc.newBlockingStub(node))
                                .authenticate(request));
        Identity identity = LoginCodec.decode(response, request);
        var granted = new GrantedLogin(identity, login.client(), key, response.getGrant(), began);
        GrpcAccount own = open(granted, AccountView.own(AccountUse.own(identity.account())));
        return new JoinedAccount(own, view -> open(granted, view));
    }

    private GrpcAccount open(GrantedLogin login, AccountView view) {
        Channel account = ClientInterceptors.intercept(nodes.of(view.use().account()), login);
        return new GrpcAccount(login, view, account, calls, subscriptions, changes);
    }

    @Override
    public ScramChallenge beginScram(LoginName user) {
        Channel node = nodes.ofKey(user.value());
        BeginScramRequest request = LoginCodec.encode(user);
        return LoginCodec.decode(
                calls.read(() ->
                        Calls.within(CallLimits.CALL, DirectoryGrpc.newBlockingStub(node))
                                .beginScram(request)));
    }

    /**
     * Sends logins with the same name or token to the same node, as each node caches the
     * credentials that it has verified.
     */
    private static String routingKey(AuthenticateRequest request) {
        return request.getLogin().isEmpty()
                ? String.valueOf(request.getToken().hashCode())
                : request.getLogin();
    }

    private void renewed(GrantedLogin login) {
        subscriptions.renewed(login);
    }

    @Override
    public void close() {
        subscriptions.close();
    }
}
