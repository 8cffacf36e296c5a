package io.culver.accounts.login;

import io.culver.accounts.credential.FurtherCredentials;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.domain.ExtraCredential;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.password.VerifiedCredentials;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.AppPassword;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ScramChallenge;
import io.culver.proto.log.AuditLine;
import io.culver.proto.log.LogFacts;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds out who logs in. */
public final class Authenticator {
    private static final Logger log = LoggerFactory.getLogger(Authenticator.class);

    private final AccountDirectory directory;
    private final Passwords passwords;
    private final FurtherCredentials further;
    private final ScramLogins scram;
    private final LoginOrder order;
    private final ExternalLogins external;
    private final DirectoryEntry nobody;

    /**
     * Verifies credentials by this directory and by other sources.
     *
     * @param accounts creates the accounts of users whom another source authenticates
     */
    public Authenticator(
            AccountDirectory directory,
            Passwords passwords,
            FurtherCredentials further,
            ScramLogins scram,
            IdentitySources sources,
            Accounts accounts,
            LoginOrder order) {
        this.directory = directory;
        this.passwords = passwords;
        this.further = further;
        this.scram = scram;
        this.order = order;
        external = new ExternalLogins(sources, directory, accounts);
        nobody =
                new DirectoryEntry(
                        new LoginName("nobody"),
                        new AccountId(new UUID(0, 0)),
                        passwords.ofNobody());
    }

    /** Begins a login by SCRAM, as {@link ScramLogins#begin}. */
    public ScramChallenge beginScram(LoginName login) {
        return scram.begin(login);
    }

    /**
     * Returns who logs in. Every failure of a credential is the same {@code AUTHENTICATION_FAILED};
     * only the exception's text, which is for the front end's log, differs. Fails with {@code
     * UNAVAILABLE} if there are too many logins, or the source that must decide does not respond.
     */
    public Identity authenticate(LoginRequest request) {
        return authenticate(request, _ -> {});
    }

    /**
     * As {@link #authenticate(LoginRequest)}.
     *
     * @param verified gets the value for {@link Passwords#remember(Octets)} if the login may be
     *     repeated without a hash
     */
    public Identity authenticate(LoginRequest request, Consumer<Octets> verified) {
        Credential credential = request.credential();
        Identity identity =
                switch (credential.method()) {
                    case Credential.PASSWORD ->
                            authenticate(
                                    credential.requireUser(),
                                    credential.part(0),
                                    request.client().address(),
                                    verified);
                    case Credential.SCRAM -> scram.end(credential);
                    default -> external.byMethod(credential);
                };
        return request.actingFor()
                .map(other -> actFor(other, identity, request.client()))
                .orElse(identity);
    }

    /** A client may also name the user that it logs in as. RFC 4616 §2 */
    private Identity actFor(LoginName other, Identity identity, LoginClient client) {
        Optional<DirectoryEntry> entry = directory.find(other);
        if (entry.filter(it -> it.account().equals(identity.account())).isPresent()) {
            return identity;
        }
        if (!further.actingUsers().contains(identity.account())) {
            throw new MailException(MailError.AUTHENTICATION_FAILED, "May not act for others");
        }
        if (entry.isEmpty()) {
            throw new MailException(MailError.AUTHENTICATION_FAILED, "Nobody to act for");
        }
        Identity acting = identity.actingFor(identity(entry.get(), identity.credential()));
        new AuditLine(null)
                .with("source.ip", client.address().getHostAddress())
                .event("authentication", "act-for", true)
                .with("user.name", identity.user().value())
                .with("user.effective.name", acting.user().value())
                .with(LogFacts.ACCOUNT, acting.account().toString())
                .log("Acts for another user");
        return acting;
    }

    private Identity authenticate(
            LoginName login, Secret given, InetAddress client, Consumer<Octets> verified) {
        Optional<DirectoryEntry> entry = directory.find(login);
        AccountId account = entry.orElse(nobody).account();
        List<ExtraCredential> own = further.stored().list(account);
        Optional<AppPassword> appPassword =
                further.appPasswords().verify(account, own, given, client);
        if (entry.isPresent() && appPassword.isPresent()) {
            AppPassword used = appPassword.get();
            return identity(entry.get(), used.id(), used.terms().expires())
                    .withReadOnly(used.terms().isReadOnly());
        }
        SecondFactors.Check check = further.secondFactors().check(account, own, given);
        int position = order.position(login, client);
        Identity identity = byPassword(login, entry, own, check, position, verified);
        check.confirmation().run();
        if (!identity.account().equals(account)) {
            // Another source knows the account by a name that this directory does not have.
            List<ExtraCredential> others = further.stored().list(identity.account());
            further.secondFactors().check(identity.account(), others, given).confirmation().run();
        }
        return identity;
    }

    /**
     * An unknown login name takes as long as a wrong password for one of Culver's own hashes. After
     * a successful login, a hash that another system made is replaced by Culver's own.
     */
    private Identity byPassword(
            LoginName login,
            Optional<DirectoryEntry> entry,
            List<ExtraCredential> own,
            SecondFactors.Check check,
            int position,
            Consumer<Octets> verified) {
        if (entry.filter(DirectoryEntry::hasPassword).isEmpty()) {
            Optional<Identity> other = external.byPassword(login, check.password());
            if (other.isPresent()) {
                return other.get();
            }
        }
        // With its own name, an unknown user shares no hash with others, which would be quicker.
        DirectoryEntry claimed = entry.orElseGet(() -> nobody.with(login, Set.of()));
        Optional<PasswordHash> current =
                check.isRequired()
                        ? passwords.verifyAfresh(claimed, check.password(), position)
                        : passwords.verify(claimed, check.password(), position);
        if (entry.isEmpty() || current.isEmpty()) {
            throw new MailException(
                    MailError.AUTHENTICATION_FAILED,
                    entry.isEmpty() ? "Unknown user" : "Wrong password");
        }
        Identity identity = identity(entry.get(), Identity.PASSWORD);
        if (!current.get().equals(entry.get().hash())) {
            renew(entry.get(), current.get());
        }
        scram.learn(claimed.with(current.get()), own, check.password());
        if (!check.isRequired()) {
            verified.accept(
                    VerifiedCredentials.keyOf(claimed.with(current.get()), check.password()));
        }
        return identity;
    }

    /**
     * As {@link #identity(DirectoryEntry, String, Optional)}, with a credential that does not
     * expire.
     */
    static Identity identity(DirectoryEntry entry, String credential) {
        return identity(entry, credential, Optional.empty());
    }

    /**
     * The identity of a user whose credential was verified. Fails with {@code
     * AUTHENTICATION_FAILED} if the account is disabled.
     */
    static Identity identity(DirectoryEntry entry, String credential, Optional<Instant> expires) {
        if (entry.isDisabled()) {
            throw new MailException(MailError.AUTHENTICATION_FAILED, "Account disabled");
        }
        return new Identity(entry.account(), entry.login(), credential, expires);
    }

    /** Stores the new hash, unless the password was changed meanwhile. */
    private void renew(DirectoryEntry entry, PasswordHash hash) {
        try {
            var _ = directory.replace(entry, entry.with(hash));
        } catch (MailException e) {
            log.atWarn()
                    .addKeyValue("account", entry.account())
                    .setCause(e)
                    .log("Password hash not renewed; a later login tries again");
        }
    }
}
