package io.culver.imap.grpc;

import io.culver.imap.store.Account;
import io.culver.imap.store.LoginResult;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.LoginRequest;
import io.culver.proto.AuthenticateCodec;
import io.culver.proto.LoginCodec;
import io.culver.proto.ThrottleCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AuthenticateRequest;
import io.culver.proto.mailbox.v1.AuthenticateResponse;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.LogInResponse;
import io.culver.proto.routing.Nodes;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Logs users in by one call, {@code LogIn}, which is repeated if the login must wait. Nodes up to
 * version 0.2 lack it: with them, {@code Authenticate} follows the delay that {@link
 * AdmissionCalls} returns.
 */
final class GrpcLogins {
    private static final LogInResponse OF_EARLIER_NODE =
            LogInResponse.newBuilder().setUseAdmission(true).build();

    private final Nodes nodes;
    private final Calls calls;
    private final AdmissionCalls admission;
    private final BiFunction<GrantedLogin, Optional<String>, Account> accounts;

    /**
     * @param accounts opens the account of a login, with the form of names if that was returned
     */
    GrpcLogins(
            Nodes nodes,
            Calls calls,
            AdmissionCalls admission,
            BiFunction<GrantedLogin, Optional<String>, Account> accounts) {
        this.nodes = nodes;
        this.calls = calls;
        this.admission = admission;
        this.accounts = accounts;
    }

    LoginResult logIn(LoginRequest login, boolean needsNameForm) {
        long began = System.nanoTime();
        LogInResponse response = call(login, needsNameForm, false);
        if (response.getUseAdmission()) {
            return login.attempt()
                    .map(it -> after(admission.begin(it), it, () -> authenticate(login, it)))
                    .orElseGet(() -> new LoginResult.Accepted(authenticate(login)));
        }
        if (response.hasDelay()) {
            LoginAttempt attempt = login.attempt().orElseThrow();
            return after(
                    ThrottleCodec.decode(response.getDelay()),
                    attempt,
                    () -> resume(login, needsNameForm));
        }
        return new LoginResult.Accepted(open(login, response, began));
    }

    private LoginResult after(LoginDelay delay, LoginAttempt attempt, Supplier<Account> check) {
        if (delay.isNone()) {
            return new LoginResult.Accepted(check.get());
        }
        return delay.isRejected()
                ? new LoginResult.Rejected()
                : new LoginResult.Delayed(
                        delay.time(), check, () -> admission.end(attempt, Outcome.UNCHECKED));
    }

    /** Continues a login that has waited, perhaps at another node. */
    private Account resume(LoginRequest login, boolean needsNameForm) {
        LoginAttempt attempt = login.attempt().orElseThrow();
        long began = System.nanoTime();
        LogInResponse response;
        try {
            response = call(login, needsNameForm, true);
        } catch (MailException refusal) {
            if (refusal.error() != MailError.AUTHENTICATION_FAILED) {
                admission.end(attempt, Outcome.UNCHECKED); // the node may have shed the call
            }
            throw refusal;
        }
        return response.getUseAdmission()
                ? authenticate(login, attempt)
                : open(login, response, began);
    }

    private LogInResponse call(LoginRequest login, boolean needsNameForm, boolean hasWaited) {
        LogInRequest request =
                LoginCodec.encode(login).toBuilder()
                        .setNameForm(needsNameForm)
                        .setWaited(hasWaited)
                        .build();
        return calls.read(() -> {
            try {
                return directory(login).logIn(request);
            } catch (StatusRuntimeException failure) {
                if (failure.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                    return OF_EARLIER_NODE;
                }
                throw failure;
            }
        });
    }

    private Account authenticate(LoginRequest login, LoginAttempt attempt) {
        return attempt.check(() -> authenticate(login), outcome -> admission.end(attempt, outcome));
    }

    private Account authenticate(LoginRequest login) {
        long began = System.nanoTime();
        AuthenticateRequest request = AuthenticateCodec.encode(login);
        return open(
                login,
                calls.read(() -> directory(login).authenticate(request)),
                Optional.empty(),
                began);
    }

    private DirectoryGrpc.DirectoryBlockingStub directory(LoginRequest login) {
        return Calls.within(
                CallLimits.CALL, DirectoryGrpc.newBlockingStub(nodes.ofKey(login.routingKey())));
    }

    private Account open(LoginRequest login, LogInResponse response, long began) {
        Optional<String> nameForm =
                response.hasNameForm() ? Optional.of(response.getNameForm()) : Optional.empty();
        return open(login, response.getAccepted(), nameForm, began);
    }

    private Account open(
            LoginRequest login,
            AuthenticateResponse response,
            Optional<String> nameForm,
            long began) {
        String user = login.credential().user().map(LoginName::value).orElse("");
        Identity identity = LoginCodec.decode(response, user);
        return accounts.apply(
                new GrantedLogin(
                        identity, login.client(), login.routingKey(), response.getGrant(), began),
                nameForm);
    }
}
