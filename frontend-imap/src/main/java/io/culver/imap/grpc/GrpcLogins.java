package io.culver.imap.grpc;

import io.culver.imap.store.Account;
import io.culver.imap.store.LoginResult;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.LoginRequest;
import io.culver.proto.LoginCodec;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AdmissionGrpc;
import io.culver.proto.mailbox.v1.AuthenticateResponse;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.EndAttemptRequest;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.LogInResponse;
import io.culver.proto.routing.Nodes;
import java.time.Clock;
import java.util.Optional;
import java.util.function.BiFunction;

/** Logs users in by one call, {@code LogIn}, which is repeated if the login must wait. */
final class GrpcLogins {
    private final Nodes nodes;
    private final Calls calls;
    private final Clock clock;
    private final BiFunction<GrantedLogin, Optional<String>, Account> accounts;

    /**
     * @param accounts opens the account of a login, with the form of names if that was returned
     */
    GrpcLogins(
            Nodes nodes,
            Calls calls,
            Clock clock,
            BiFunction<GrantedLogin, Optional<String>, Account> accounts) {
        this.nodes = nodes;
        this.calls = calls;
        this.clock = clock;
        this.accounts = accounts;
    }

    LoginResult logIn(LoginRequest login, boolean needsNameForm) {
        long began = System.nanoTime();
        LogInResponse response = call(login, needsNameForm, false);
        if (!response.hasDelay()) {
            return new LoginResult.Accepted(open(login, response, began));
        }
        LoginDelay delay = ThrottleCodec.decode(response.getDelay());
        if (delay.isRejected()) {
            return new LoginResult.Rejected();
        }
        return new LoginResult.Delayed(
                delay.time(), () -> resume(login, needsNameForm), () -> giveUp(login));
    }

    /** Continues a login that has waited, perhaps at another node. */
    private Account resume(LoginRequest login, boolean needsNameForm) {
        long began = System.nanoTime();
        try {
            return open(login, call(login, needsNameForm, true), began);
        } catch (MailException refusal) {
            if (refusal.error() != MailError.AUTHENTICATION_FAILED) {
                giveUp(login); // the node may have shed the call
            }
            throw refusal;
        }
    }

    /**
     * Ends an attempt whose password was not checked, so that it delays no other. Does not wait.
     */
    private void giveUp(LoginRequest login) {
        LoginAttempt attempt = login.attempt().orElseThrow();
        var request =
                EndAttemptRequest.newBuilder()
                        .setGuess(ThrottleCodec.encode(attempt))
                        .setLimits(ThrottleCodec.encode(attempt.limits()))
                        .build();
        var _ =
                AdmissionGrpc.newFutureStub(nodes.ofKey(attempt.user()))
                        .withDeadlineAfter(CallLimits.CALL)
                        .endAttempt(request);
    }

    private LogInResponse call(LoginRequest login, boolean needsNameForm, boolean hasWaited) {
        LogInRequest request =
                LoginCodec.encode(login).toBuilder()
                        .setNameForm(needsNameForm)
                        .setWaited(hasWaited)
                        .build();
        return calls.read(() -> directory(login).logIn(request));
    }

    private DirectoryGrpc.DirectoryBlockingStub directory(LoginRequest login) {
        return Calls.within(
                CallLimits.CALL, DirectoryGrpc.newBlockingStub(nodes.ofKey(login.routingKey())));
    }

    private Account open(LoginRequest login, LogInResponse response, long began) {

        AuthenticateResponse accepted = response.getAccepted();
        Identity identity = LoginCodec.decode(accepted);
        var granted =
                new GrantedLogin(
                        identity,
                        login.client(),
                        login.routingKey(),
                        accepted.getGrant(),
                        began,
                        clock);
        return accounts.apply(
                granted,
                response.hasNameForm() ? Optional.of(response.getNameForm()) : Optional.empty());
    }
}
