package io.culver.accounts.login;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.credential.SecondFactors;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.password.VerifiedCredentials;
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
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logins by a password: an app password, the account's own, or that of another source. */
public final class PasswordLogins {
    private static final Logger log = LoggerFactory.getLogger(PasswordLogins.class);

    private final AccountDirectory directory;
    private final Passwords passwords;
    private final CredentialRepository credentials;
    private final AppPasswords appPasswords;
    private final SecondFactors secondFactors;
    private final ScramLogins scram;
    private final ExternalLogins external;
    private final LoginOrder order;
    private final DirectoryEntry nobody;

    public PasswordLogins(
            AccountDirectory directory,
            Passwords passwords,
            CredentialRepository credentials,
            AppPasswords appPasswords,
            SecondFactors secondFactors,
            ScramLogins scram,
            ExternalLogins external,
            LoginOrder order) {
        this.directory = directory;
        this.passwords = passwords;
        this.credentials = credentials;
        this.appPasswords = appPasswords;
        this.secondFactors = secondFactors;
        this.scram = scram;
        this.external = external;
        this.order = order;
        nobody =
                new DirectoryEntry(
                        new LoginName("nobody"),
                        new AccountId(new UUID(0, 0)),
                        passwords.ofNobody());
    }

    /** Fails as {@link Authenticator#authenticate}. */
    AcceptedLogin authenticate(
            LoginName login, Secret given, LoginClient client, Consumer<Octets> verified) {
        Optional<DirectoryEntry> entry = directory.findQuickly(login);
        AccountId account = entry.orElse(nobody).account();
        List<ExtraCredential> own = credentials.list(account);
        Optional<AppPassword> appPassword = appPasswords.verify(account, own, given, client);
        if (entry.isPresent() && appPassword.isPresent()) {
            external.requirePresent(entry.get());
            AppPassword used = appPassword.get();
            return AcceptedLogin.of(
                    Authenticator.identity(entry.get(), used.id(), used.terms().expires())
                            .withReadOnly(used.terms().isReadOnly()));
        }
        SecondFactors.Check check = secondFactors.check(account, own, given);
        int position = order.position(login, client.address());
        AcceptedLogin accepted = byPassword(login, entry, own, check, position, verified);
        Identity identity = accepted.identity();
        check.confirmation().run();
        if (!identity.account().equals(account)) {
            // Another source knows the account by a name that this directory does not have.
            List<ExtraCredential> others = credentials.list(identity.account());
            secondFactors.check(identity.account(), others, given).confirmation().run();
            return accepted.with(others);
        }
        return accepted;
    }

    /**
     * An unknown login name takes as long as a wrong password for one of Culver's own hashes. After
     * a successful login, a hash that another system made is replaced by Culver's own.
     */
    private AcceptedLogin byPassword(
            LoginName login,
            Optional<DirectoryEntry> entry,
            List<ExtraCredential> own,
            SecondFactors.Check check,
            int position,
            Consumer<Octets> verified) {
        if (entry.filter(DirectoryEntry::hasPassword).isEmpty()) {
            Optional<AcceptedLogin> other = external.byPassword(login, check.password());
            if (other.isPresent()) {
                return other.get().with(own);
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
        Identity identity = Authenticator.identity(entry.get(), Identity.PASSWORD);
        PasswordHash stored =
                current.get().equals(entry.get().hash())
                        ? current.get()
                        : renew(entry.get(), current.get());
        scram.learn(claimed.with(current.get()), own, check.password());
        if (!check.isRequired()) {
            verified.accept(
                    VerifiedCredentials.keyOf(claimed.with(current.get()), check.password()));
        }
        return AcceptedLogin.of(identity, stored, own);
    }

    /** Stores the new hash, unless the password was changed meanwhile. Returns the old one then. */
    private PasswordHash renew(DirectoryEntry entry, PasswordHash hash) {
        try {
            if (directory.replace(entry, entry.with(hash)) == AccountDirectory.Outcome.DONE) {
                return hash;
            }
        } catch (MailException e) {
            log.atWarn()
                    .addKeyValue("account", entry.account())
                    .setCause(e)
                    .log("Password hash not renewed; a later login tries again");
        }
        return entry.hash();
    }
}
