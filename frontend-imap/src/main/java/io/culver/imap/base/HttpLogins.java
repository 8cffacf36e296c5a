package io.culver.imap.base;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.admission.UserConnection;
import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.protocol.Claim;
import io.culver.imap.protocol.LoginConfig;
import io.culver.imap.store.Account;
import io.culver.imap.store.LoginResult;
import io.culver.imap.store.MailStore;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Logs the clients of HTTP in, with the same delays, limits and log lines as in IMAP. Thread-safe.
 */
public final class HttpLogins {
    private final LoginConfig config;
    private final MailStore store;
    private final AdmissionControl admission;
    private final LimitHits hits;
    private final LoginLog log;
    private final Consumer<Duration> pause;

    /** A user who has logged in. The caller must end the connection. */
    public record Admitted(Account account, UserConnection connection) {}

    /** Where a request comes from. */
    public record Client(InetSocketAddress address, boolean isSecure, String program) {}

    public HttpLogins(
            LoginConfig config,
            MailStore store,
            AdmissionControl admission,
            LimitHits hits,
            MeterRegistry meters,
            Consumer<Duration> pause) {
        this.config = config;
        this.store = store;
        this.admission = admission;
        this.hits = hits;
        this.pause = pause;
        log = new LoginLog(meters);
    }

    /**
     * Waits if there were wrong passwords. Fails with AUTHENTICATION_FAILED, LIMIT or UNAVAILABLE.
     */
    public Admitted byPassword(String user, Secret password, Client client) {
        PasswordClaim claim = PasswordClaim.of(user, password, config);
        return logIn(
                "BASIC",
                claim.user(),
                client,
                it -> {
                    if (!config.acceptsPasswords()) {
                        throw Claim.failure("Passwords are disabled");
                    }
                    return Guesses.throttled(claim, it, admission);
                });
    }

    /** The same for an access token of the OpenID provider. */
    public Admitted byToken(Secret token, Client client) {
        return logIn(
                "BEARER",
                "",
                client,
                it -> {
                    if (tokenIssuer().isEmpty()) {
                        throw Claim.failure("Tokens are disabled");
                    }
                    return new LoginRequest(Credential.token(token), Optional.empty(), it);
                });
    }

    /** Absent if no tokens are accepted. */
    public Optional<URI> tokenIssuer() {
        boolean isEnabled =
                config.mechanisms().contains("OAUTHBEARER")
                        || config.mechanisms().contains("XOAUTH2");
        return config.tokenIssuer().filter(_ -> isEnabled);
    }

    /** Counts a request, and waits if the user has made too many. */
    public void pace(Admitted login) {
        Duration delay = login.connection.countCommand();
        if (delay.isPositive()) {
            pause.accept(delay);
        }
    }

    private Admitted logIn(
            String mechanism,
            String user,
            Client client,
            Function<LoginClient, LoginRequest> request) {
        InetAddress address = client.address.getAddress();
        if (!admission.mayConnect(address)) {
            throw Cause.TOO_MANY_ATTEMPTS.refusal().withText("Too many logins from this address");
        }
        Account account;
        try {
            account =
                    await(
                            store.logIn(
                                    request.apply(
                                            new LoginClient(
                                                    address,
                                                    mechanism,
                                                    client.isSecure ? "TLS" : "",
                                                    client.program))));
        } catch (MailException refusal) {
            boolean hasFailed =
                    refusal.error() == MailError.AUTHENTICATION_FAILED
                            || refusal.error() == MailError.LIMIT;
            log.ended(
                    client,
                    mechanism,
                    user,
                    hasFailed ? LoginLog.Result.FAILED : LoginLog.Result.UNAVAILABLE,
                    refusal);
            throw refusal;
        }
        LoginName name = account.identity().user();
        Optional<UserConnection> connection = admission.admit(address, name);
        log.ended(
                client,
                mechanism,
                user.isEmpty() ? name.value() : user,
                connection.isPresent() ? LoginLog.Result.OK : LoginLog.Result.REFUSED,
                connection.isPresent() ? "" : "Too many connections");
        return new Admitted(
                account,
                connection.orElseThrow(() ->
                        new MailException(MailError.LIMIT, "Too many connections for this user")));
    }

    private Account await(LoginResult result) {
        return switch (result) {
            case LoginResult.Accepted(var account) -> account;
            case LoginResult.Delayed login -> {
                hits.count(ClientLimit.LOGIN_DELAY);
                pause.accept(login.delay());
                yield login.check().get();
            }
            case LoginResult.Rejected() -> {
                hits.count(ClientLimit.LOGIN_SPRAYING);
                throw Cause.TOO_MANY_ATTEMPTS.refusal();
            }
        };
    }
}
