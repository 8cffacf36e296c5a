package io.culver.accounts.credential;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.access.ExtraCredential.App;
import io.culver.accounts.limits.AccountLimit;
import io.culver.accounts.limits.AccountLimits;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.AppPassword;
import io.culver.model.login.LoginClient;
import io.culver.model.time.Clocks;
import io.culver.runtime.Parallel;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds, checks and revokes app passwords. */
public final class AppPasswords {
    private static final Logger log = LoggerFactory.getLogger(AppPasswords.class);

    /** Of the id of each app password. */
    public static final String ID_PREFIX = "app-";

    private final CredentialRepository credentials;
    private final Executor background;
    private final BiConsumer<AccountId, String> onRevocation;
    private final Clock clock;
    private final RandomGenerator random;

    public AppPasswords(
            CredentialRepository credentials,
            Executor background,
            BiConsumer<AccountId, String> onRevocation,
            Clock clock,
            RandomGenerator random) {
        this.credentials = credentials;
        this.background = background;
        this.onRevocation = onRevocation;
        this.clock = clock;
        this.random = random;
    }

    /**
     * Adds an app password and returns its secret, which cannot be read again. Fails with {@code
     * ALREADY_EXISTS} if the account has one of this name; {@code INVALID} if its end is in the
     * past; {@code LIMIT} if there are too many.
     */
    public Secret add(AccountId account, AppPassword.Terms terms) {
        if (terms.isExpired(clock.instant())) {
            throw new MailException(MailError.INVALID, "The end is in the past");
        }
        List<AppPassword> existing = list(account);
        if (existing.stream().anyMatch(it -> it.terms().name().equals(terms.name()))) {
            throw new MailException(
                    MailError.ALREADY_EXISTS, "The account has an app password of this name");
        }
        if (existing.size() >= AccountLimits.APP_PASSWORDS) {
            throw AccountLimit.APP_PASSWORDS.refusal();
        }
        Secret secret = AppPasswordText.generate(random);
        Octets digest = AppPasswordText.digest(secret).orElseThrow();
        String id = ID_PREFIX + Long.toHexString(random.nextLong());
        var password = new AppPassword(id, now(), terms, Optional.empty());
        credentials.intend(account, CredentialChange.APP_PASSWORD_ADDED, terms.name());
        if (!credentials.add(account, new App(password, digest))) {
            throw new IllegalStateException("a random id was used before: " + id);
        }
        credentials.announce(account, CredentialChange.APP_PASSWORD_ADDED, terms.name());
        return secret;
    }

    /** The app passwords of an account, the oldest first. */
    public List<AppPassword> list(AccountId account) {
        return CredentialRepository.all(credentials.list(account), App.class).stream()
                .map(App::description)
                .sorted(Comparator.comparing(AppPassword::created))
                .toList();
    }

    /** Revokes an app password. Fails with {@code CANNOT} if there is none of this name. */
    public void revoke(AccountId account, String name) {
        List<String> ids =
                list(account).stream()
                        .filter(it -> it.terms().name().equals(name))
                        .map(AppPassword::id)
                        .toList();
        if (ids.isEmpty()) {
            throw new MailException(
                    MailError.CANNOT, "The account has no app password of this name");
        }
        ids.forEach(id -> revoke(account, id, name));
    }

    /** Revokes all app passwords of an account, and returns their number. */
    public int revokeAll(AccountId account) {
        List<AppPassword> all = list(account);
        all.forEach(it -> revoke(account, it.id(), it.terms().name()));
        return all.size();
    }

    private void revoke(AccountId account, String id, String name) {
        onRevocation.accept(account, id);
        credentials.intend(account, CredentialChange.APP_PASSWORD_REVOKED, name);
        if (credentials.delete(account, id)) {
            credentials.announce(account, CredentialChange.APP_PASSWORD_REVOKED, name);
        }
        onRevocation.accept(account, id); // for logins since the first call
    }

    /**
     * Returns the app password that the client has given; nothing if the account has no such app
     * password. Fails with {@code AUTHENTICATION_FAILED} if it has expired, is not valid in the
     * client's network, or lacks the right for what the client wants.
     */
    public Optional<AppPassword> verify(
            AccountId account, List<ExtraCredential> own, Secret given, LoginClient client) {
        Optional<Octets> digest = AppPasswordText.digest(given);
        Optional<AppPassword> found =
                CredentialRepository.all(own, App.class).stream()
                        .filter(app -> digest.filter(app.sha256()::equals).isPresent())
                        .map(App::description)
                        .findFirst();
        found.ifPresent(password -> {
            check(password.terms(), client);
            if (isWorthRecording(password)) {
                Parallel.detach(
                        "no login waits for this",
                        background,
                        () -> recordUse(account, password, client.address()));
            }
        });
        return found;
    }

    private void check(AppPassword.Terms terms, LoginClient client) {
        if (terms.isExpired(clock.instant())) {
            throw refusal("The app password has expired");
        }
        if (!terms.allows(client.address())) {
            throw refusal("The app password is not valid in this network");
        }
        if (client.isSending() && !terms.access().sendsMail()) {
            throw refusal("The app password may not send");
        }
        if (!client.isSending() && !terms.access().opensMail()) {
            throw refusal("The app password may only send");
        }
    }

    private static MailException refusal(String reason) {
        return new MailException(MailError.AUTHENTICATION_FAILED, reason);
    }

    private boolean isWorthRecording(AppPassword password) {
        return password.lastUse()
                .filter(use ->
                        Clocks.isRecent(
                                use.time(), AccountLimits.USE_RECORDED_EVERY, clock.instant()))
                .isEmpty();
    }

    private void recordUse(AccountId account, AppPassword password, InetAddress client) {
        var use = new AppPassword.Use(now(), client);
        try {
            var _ =
                    credentials.change(
                            account,
                            password.id(),
                            current ->
                                    current.map(App.class::cast)
                                            .filter(app -> isWorthRecording(app.description()))
                                            .map(app -> app.usedAt(use)));
        } catch (MailException e) {
            log.atDebug()
                    .addKeyValue("account", account)
                    .setCause(e)
                    .log("Use of an app password not recorded; a later login records it");
        }
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
