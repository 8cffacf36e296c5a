package io.culver.node.frame.access;

import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.history.LoginHistory;
import io.culver.accounts.login.AcceptedLogin;
import io.culver.accounts.login.Authenticator;
import io.culver.accounts.throttle.Throttle;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ThrottleLimits;
import io.culver.node.frame.api.Caller;
import io.culver.runtime.Waits;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Checks a user's password as a login does: guesses wait, and the login history has each try. */
public final class PasswordCheck {
    private static final String MECHANISM = "CONSOLE";

    private final Throttle throttle;
    private final ThrottleLimits limits;
    private final List<Network> trusted;
    private final Authenticator authenticator;
    private final LoginHistory history;

    PasswordCheck(
            Throttle throttle,
            ThrottleLimits limits,
            List<Network> trusted,
            Authenticator authenticator,
            LoginHistory history) {
        this.throttle = throttle;
        this.limits = limits;
        this.trusted = trusted;
        this.authenticator = authenticator;
        this.history = history;
    }

    /**
     * Fails with {@code AUTHENTICATION_FAILED} if it is wrong or an app password, and with {@code
     * LIMIT} after too many wrong ones.
     *
     * @param password with the one-time code at its end, if the account has a second factor
     */
    public AcceptedLogin check(LoginName user, Secret password, Caller caller) {
        List<LoginBasis> basis = new ArrayList<>(1);
        InetAddress address = address(caller);
        boolean isTrusted = trusted.stream().anyMatch(it -> it.contains(address));
        var attempt =
                LoginAttempt.of(
                        user.value(), address, password, isTrusted ? limits.trusted() : limits);
        await(attempt);
        LoginRequest request =
                request(Credential.password(user, password), address).throttledAs(attempt);
        try {
            Identity identity =
                    attempt.check(
                            () -> history.record(request, it -> authenticate(it, basis::add)),
                            outcome -> throttle.end(attempt, outcome));
            return new AcceptedLogin(identity, basis.getFirst());
        } catch (MailException refusal) {
            throw refusal.error() == MailError.AUTHENTICATION_FAILED
                    ? Token.refusal("the name, the password or the code is wrong")
                    : refusal;
        }
    }

    /** Checks what the identity provider has issued, which cannot be guessed. */
    Identity check(Credential issued, Caller caller) {
        return history.record(request(issued, address(caller)), authenticator::authenticate);
    }

    private static InetAddress address(Caller caller) {
        return caller.address()
                .map(InetSocketAddress::getAddress)
                .orElse(InetAddress.getLoopbackAddress());
    }

    private static LoginRequest request(Credential credential, InetAddress address) {
        return new LoginRequest(
                credential,
                Optional.empty(),
                new LoginClient(
                        address, MECHANISM, address.isLoopbackAddress() ? "" : "TLS", "Console"));
    }

    private void await(LoginAttempt attempt) {
        LoginDelay delay = throttle.begin(attempt);
        if (delay.isRejected()) {
            throw new MailException(MailError.LIMIT, "too many wrong passwords: try again later");
        }
        if (!Waits.until(() -> TimeUnit.NANOSECONDS.sleep(delay.time().toNanos()))) {
            throttle.end(attempt, LoginAttempt.Outcome.UNCHECKED);
            throw new MailException(MailError.UNAVAILABLE, "interrupted");
        }
    }

    /** A stolen app password must not make further ones, nor switch the second factor off. */
    private Identity authenticate(LoginRequest request, Consumer<LoginBasis> basis) {
        Identity identity = authenticator.authenticate(request, _ -> {}, basis);
        if (!identity.credential().equals(Identity.PASSWORD)) {
            throw Token.refusal("App password at the console");
        }
        return identity;
    }
}
