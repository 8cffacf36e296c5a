package io.culver.imap.grpc;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.store.Account;
import io.culver.imap.store.LoginResult;
import io.culver.imap.store.MailStore;
import io.culver.model.AccountUse;
import io.culver.model.LoginName;
import io.culver.model.OpId;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ScramChallenge;
import io.culver.proto.LoginCodec;
import io.culver.proto.client.Backoff;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.BeginScramRequest;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.routing.Nodes;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** The mail store of a mailbox service, over gRPC. */
public final class GrpcMailStore implements MailStore, AutoCloseable {

    private final Nodes nodes;
    private final Calls calls;
    private final GrpcLogins logins;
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
            Clock clock,
            MeterRegistry meters) {
        this.nodes = nodes;
        this.calls = new Calls(opIds, backoff);
        var granted =
                new GrantedLogins(nodes, timer, FrontendLimits.GRANT_CHECK, this::renewed, meters);
        this.subscriptions = new ChangeSubscriptions(nodes, timer, granted, meters);

        this.logins = new GrpcLogins(nodes, calls, clock, this::join);
    }

    /** Lets the nodes reach this front end before its first login, which they may end at once. */
    public void prepareForLogins() {
        subscriptions.openForLogins();
    }

    @Override
    public LoginResult logIn(LoginRequest login, boolean needsNameForm) {
        return logins.logIn(login, needsNameForm);
    }

    private Account join(GrantedLogin login, Optional<String> nameForm) {
        GrpcAccount own = open(login, AccountView.own(AccountUse.own(login.identity().account())));
        return new JoinedAccount(own, nameForm, view -> open(login, view));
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

    private void renewed(GrantedLogin login) {
        subscriptions.renewed(login);
    }

    @Override
    public void close() {
        subscriptions.close();
    }
}
