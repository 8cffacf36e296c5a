package io.culver.accounts.login;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.directory.EntryHolders;
import io.culver.accounts.password.OpaqueString;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.source.Leavers;
import io.culver.accounts.source.LoginMethod;
import io.culver.accounts.source.PasswordStamp;
import io.culver.accounts.source.oidc.CodeFlow;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.SignOnRefusal;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Logins of users whom another system authenticates, and their accounts. */
public final class ExternalLogins {
    private final IdentitySources sources;
    private final AccountDirectory directory;
    private final Accounts accounts;
    private final Leavers leavers;
    private final EntryHolders holders;
    private final BiPredicate<DirectoryEntry, LoginName> isInheritedAlias;
    private volatile BiConsumer<AccountId, Optional<Instant>> signOnGuard = (_, _) -> {};

    public ExternalLogins(
            IdentitySources sources,
            AccountDirectory directory,
            Accounts accounts,
            EntryHolders holders,
            BiPredicate<DirectoryEntry, LoginName> isInheritedAlias) {
        this.isInheritedAlias = isInheritedAlias;
        this.holders = holders;
        this.leavers = holders.standings().leavers();
        this.sources = sources;
        this.directory = directory;
        this.accounts = accounts;
    }

    void guardSignOns(BiConsumer<AccountId, Optional<Instant>> guard) {
        signOnGuard = guard;
    }

    void requirePresent(DirectoryEntry user) {
        if (leavers.include(user)) {
            throw refusal("The LDAP directory does not have this user");
        }
    }

    Optional<CodeFlow> codeFlow() {
        return Optional.ofNullable(sources.methods().get(CodeFlow.METHOD))
                .map(CodeFlow.class::cast);
    }

    /** Returns whose credential this is. Fails as {@link LoginMethod}. */
    Identity byMethod(Credential credential) {
        LoginMethod method = sources.methods().get(credential.method());
        if (method == null) {
            throw credential.refusal();
        }
        ExternalUser user = method.verify(credential);
        try {
            Identity identity =
                    Authenticator.identity(entry(user, false), credential.method(), user.expires());
            if (method instanceof CodeFlow) {
                signOnGuard.accept(identity.account(), user.authenticated());
            }
            return identity;
        } catch (MailException e) {
            throw method instanceof CodeFlow ? CodeFlow.naming(user.login().value(), e) : e;
        }
    }

    /**
     * Returns whose password this is; nothing if it is nobody's. Fails with {@code
     * AUTHENTICATION_FAILED} if the user has no account, or one that is disabled or has a password
     * of its own; {@code UNAVAILABLE}.
     */
    Optional<AcceptedLogin> byPassword(LoginName login, Secret password) {
        return Stream.of(OpaqueString.inUtf8(password), password)
                .distinct()
                .flatMap(it -> sources.passwords().verify(login, it).stream())
                .findFirst()
                .map(this::accept);
    }

    private AcceptedLogin accept(ExternalUser user) {
        DirectoryEntry entry = entry(user, true);
        if (entry.hasPassword()) {
            throw refusal("The account has a password of its own");
        }
        String mark =
                leavers.stampOf(user)
                        .map(PasswordStamp::mark)
                        .orElse(Passwords.markOf(entry.hash()));
        return AcceptedLogin.of(Authenticator.identity(entry, Identity.PASSWORD), mark, List.of());
    }

    private DirectoryEntry entry(ExternalUser user, boolean byPassword) {
        DirectoryEntry entry = account(user);
        if (entry.isDisabled()) {
            return entry; // the login fails, and must not link the account
        }
        if (!entry.hasPassword()) {
            user.entry().ifPresent(it -> requireOwnEntry(entry, it));
        }
        if (!byPassword && leavers.includeForCertain(entry)) {
            throw SignOnRefusal.DISABLED.because("the LDAP directory no longer has its user");
        }
        if (byPassword) {
            leavers.noteLogin(entry, user);
            holders.note(entry);
        }
        BooleanSupplier isInherited = () -> isInheritedAlias.test(entry, user.login());
        if (user.subject()
                .filter(it -> !leavers.subjects().admits(entry.account(), it, isInherited))
                .isPresent()) {
            throw SignOnRefusal.EARLIER_USER.because("see 'account relink'");
        }
        user.groups().ifPresent(it -> accounts.sourceGroups().take(entry, it));
        return entry;
    }

    private void requireOwnEntry(DirectoryEntry user, String id) {
        if (!leavers.isOwnEntry(user, id)) {
            throw refusal(
                    id.isEmpty()
                            ? "The account is linked, and the LDAP entry has no id; let culver.ldap.bind-dn read it"
                            : "The account belongs to an earlier LDAP entry with this name; see 'account relink'");
        }
    }

    private DirectoryEntry account(ExternalUser user) {
        if (user.getsAccount()) {
            try {
                return directory
                        .findQuickly(user.login())
                        .or(() -> renamed(user))
                        .orElseGet(() -> accounts.findOrAdd(user.login()));
            } catch (MailException e) {
                boolean isRefused =
                        e.error() == MailError.INVALID
                                || e.error() == MailError.ALREADY_EXISTS
                                || e.error() == MailError.LIMIT;
                throw isRefused
                        ? SignOnRefusal.NOT_ADDED.because(String.valueOf(e.getMessage()))
                        : e;
            }
        }
        return directory.findQuickly(user.login()).orElseThrow(SignOnRefusal.NO_ACCOUNT::refusal);
    }

    private Optional<DirectoryEntry> renamed(ExternalUser user) {
        if (!holders.isInUse()) {
            return Optional.empty();
        }
        Set<String> ids = user.entry().map(Set::of).orElseGet(() -> leavers.idsOf(user.login()));
        return holders.follow(user.login(), ids);
    }

    private static MailException refusal(String reason) {
        return new MailException(MailError.AUTHENTICATION_FAILED, reason);
    }
}
