package io.culver.accounts.login;

import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.credential.ActingUsers;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.source.oidc.CodeFlow;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.SignOnRefusal;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.login.ScramChallenge;
import io.culver.proto.log.AuditLine;
import io.culver.proto.log.LogFacts;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Finds out who logs in. */
public final class Authenticator {
    private final AccountDirectory directory;
    private final PasswordLogins byPassword;
    private final ScramLogins scram;
    private final ExternalLogins external;
    private final ActingUsers actingUsers;
    private volatile BiConsumer<AccountId, LoginName> actingListener = (_, _) -> {};
    private volatile BooleanSupplier isActingSuspended = () -> false;
    private volatile Predicate<LoginName> isSuspended = _ -> false;

    public Authenticator(
            AccountDirectory directory,
            PasswordLogins byPassword,
            ScramLogins scram,
            ExternalLogins external,
            ActingUsers actingUsers) {
        this.directory = directory;
        this.byPassword = byPassword;
        this.scram = scram;
        this.external = external;
        this.actingUsers = actingUsers;
    }

    /** The listener gets each account to which another user logs in, and that user. */
    public void onActing(BiConsumer<AccountId, LoginName> listener) {
        actingListener = listener;
    }

    /** Sets when nobody may act for others. */
    public void suspendActingWhile(BooleanSupplier condition) {
        isActingSuspended = condition;
    }

    /** Sets which login names are in a suspended domain. */
    public void refuse(Predicate<LoginName> suspended) {
        isSuspended = suspended;
    }

    private void requireUnsuspended(LoginName user) {
        if (isSuspended.test(user)) {
            throw Cause.SUSPENDED_DOMAIN.refusal();
        }
    }

    /** Sets what may refuse a browser's single sign-on, by the time of its authentication. */
    public void guardSignOns(BiConsumer<AccountId, Optional<Instant>> guard) {
        external.guardSignOns(guard);
    }

    /** Absent unless browsers can log in at an OpenID provider. */
    public Optional<CodeFlow> codeFlow() {
        return external.codeFlow();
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
        return authenticate(request, _ -> {}, _ -> {});
    }

    /**
     * As {@link #authenticate(LoginRequest)}.
     *
     * @param verified gets the value for {@link Passwords#remember(Octets)} if the login may be
     *     repeated without a hash
     * @param basis gets the credentials on which the login rests
     */
    public Identity authenticate(
            LoginRequest request, Consumer<Octets> verified, Consumer<LoginBasis> basis) {
        Credential credential = request.credential();
        AcceptedLogin login =
                switch (credential.method()) {
                    case Credential.PASSWORD ->
                            byPassword.authenticate(
                                    credential.requireUser(),
                                    credential.part(0),
                                    request.client(),
                                    verified);
                    case Credential.SCRAM -> scram.end(credential);
                    default -> AcceptedLogin.of(external.byMethod(credential));
                };
        Identity identity = login.identity();
        basis.accept(login.basis());
        requireUnsuspended(identity.user());
        return request.actingFor()
                .map(other -> actFor(other, identity, request.client()))
                .orElse(identity);
    }

    /** A client may also name the user that it logs in as. RFC 4616 §2 */
    private Identity actFor(LoginName other, Identity identity, LoginClient client) {
        Optional<DirectoryEntry> entry = directory.findQuickly(other);
        if (entry.filter(it -> it.account().equals(identity.account())).isPresent()) {
            return identity;
        }
        if (!actingUsers.contains(identity.account())) {
            throw new MailException(MailError.AUTHENTICATION_FAILED, "May not act for others");
        }
        if (isActingSuspended.getAsBoolean()) {
            throw new MailException(
                    MailError.AUTHENTICATION_FAILED,
                    "Acting for others waits for 'culver site confirm'");
        }
        if (entry.isEmpty()) {
            throw new MailException(MailError.AUTHENTICATION_FAILED, "Nobody to act for");
        }
        requireUnsuspended(entry.get().login());
        Identity acting = identity.actingFor(identity(entry.get(), identity.credential()));
        new AuditLine(null)
                .with("source.ip", client.address().getHostAddress())
                .event("authentication", "act-for", true)
                .with("user.name", identity.user().value())
                .with("user.effective.name", acting.user().value())
                .with(LogFacts.ACCOUNT, acting.account().toString())
                .log("Acts for another user");
        actingListener.accept(acting.account(), identity.user());
        return acting;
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
            throw SignOnRefusal.DISABLED.refusal();
        }
        return new Identity(entry.account(), entry.login(), credential, expires);
    }
}
