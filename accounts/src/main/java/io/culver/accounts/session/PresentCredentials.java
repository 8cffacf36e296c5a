package io.culver.accounts.session;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.credential.AppPasswords;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.directory.LoginsByAccountId;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.source.PasswordStamp;
import io.culver.accounts.standing.Standing;
import io.culver.accounts.standing.Standings;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.login.Identity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads with what a user can log in now. So a session ends also if the record of its end was never
 * written.
 */
public record PresentCredentials(
        AccountDirectory directory,
        CredentialRepository credentials,
        LoginsByAccountId names,
        Standings standings) {
    private static final String NONE = Passwords.markOf(PasswordHash.NONE);

    /**
     * The credentials of one account, without their secrets.
     *
     * @param isOpen see {@link Standings#isOpen}
     * @param password its mark; absent if an earlier version has renamed the account, so that its
     *     id does not find it
     * @param ids of those besides the password
     * @param lacksEntry whether LDAP should have the user, and does not
     * @param stamps of the passwords that LDAP has
     */
    public record Found(
            Standing standing,
            boolean isOpen,
            Optional<String> password,
            String secondFactor,
            Set<String> ids,
            boolean lacksEntry,
            List<PasswordStamp> stamps) {
        public boolean mayLogIn() {
            return standing == Standing.GOOD;
        }

        /** Whether a login may continue. Removing a second factor ends none. */
        public boolean bear(LoginBasis basis) {
            if (basis.credential().startsWith(AppPasswords.ID_PREFIX)) {
                return mayLogIn() && !lacksEntry && ids.contains(basis.credential());
            }
            if (lacksEntry && basis.credential().equals(Identity.PASSWORD)) {
                return false;
            }
            boolean isSame =
                    isPresent(basis.password())
                            && (secondFactor.isEmpty()
                                    || secondFactor.equals(basis.secondFactor()));
            return mayLogIn() && (basis.password().isEmpty() || isSame);
        }

        private boolean isPresent(String mark) {
            Optional<PasswordStamp> stamp = PasswordStamp.parse(mark);
            String own = stamp.isPresent() ? NONE : mark;
            return password.map(own::equals).orElse(true)
                    && stamp.map(it -> it.holdsAmong(stamps)).orElse(true);
        }

        /** The mark of the present password, if LDAP has it. */
        public Optional<String> ldapPassword() {
            return PasswordStamp.ofAny(stamps).map(PasswordStamp::mark);
        }

        /** Whether LDAP has replaced the password that has this {@link #ldapPassword}. */
        public boolean hasReplaced(String mark) {
            return !isPresent(mark);
        }

        /**
         * A login by an unknown password, as at an earlier version, rests on the present one from
         * now on.
         */
        public LoginBasis complete(LoginBasis basis) {
            boolean isUnknown = basis.password().isEmpty() || basis.password().equals(NONE);
            return isUnknown && basis.credential().equals(Identity.PASSWORD)
                    ? ofPassword(basis.user())
                    : basis;
        }

        /** The basis of a login by the present password. */
        public LoginBasis ofPassword(LoginName user) {
            return new LoginBasis(
                    user,
                    Identity.PASSWORD,
                    ldapPassword().or(() -> password).orElse(""),
                    secondFactor);
        }
    }

    /** Two reads, unless the account has lost this name. */
    public Found find(AccountId account, LoginName name) {
        Optional<DirectoryEntry> entry =
                entry(account, name)
                        .or(() -> names.find(account).flatMap(it -> entry(account, it.current())));
        Standing standing =
                entry.map(standings::of).orElseGet(() -> standings.withoutEntry(account));
        List<ExtraCredential> own = credentials.list(account);
        return new Found(
                standing,
                entry.map(standings::isOpen).orElse(standing == Standing.GOOD),
                entry.map(it -> Passwords.markOf(it.hash())),
                LoginBasis.secondFactorIn(own),
                own.stream().map(ExtraCredential::id).collect(Collectors.toUnmodifiableSet()),
                entry.filter(standings.leavers()::include).isPresent(),
                entry.map(standings.leavers()::stamps).orElse(List.of()));
    }

    private Optional<DirectoryEntry> entry(AccountId account, LoginName name) {
        return directory.findQuickly(name).filter(it -> it.account().equals(account));
    }
}
