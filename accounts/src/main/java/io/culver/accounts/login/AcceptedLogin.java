package io.culver.accounts.login;

import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.password.Passwords;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.login.Identity;
import java.util.List;

/** Who has logged in, and on which credentials that rests. */
public record AcceptedLogin(Identity identity, LoginBasis basis) {
    /** A login without the account's password. */
    static AcceptedLogin of(Identity identity) {
        return new AcceptedLogin(identity, LoginBasis.of(identity));
    }

    /** A login by the password that has this stored hash. */
    static AcceptedLogin of(Identity identity, PasswordHash hash, List<ExtraCredential> own) {
        return of(identity, Passwords.markOf(hash), own);
    }

    /** This login, with the second factor among these credentials. */
    AcceptedLogin with(List<ExtraCredential> own) {
        return of(identity, basis.password(), own);
    }

    /** A login by the password with this mark. */
    static AcceptedLogin of(Identity identity, String mark, List<ExtraCredential> own) {
        return new AcceptedLogin(
                identity,
                new LoginBasis(
                        identity.user(),
                        identity.credential(),
                        mark,
                        LoginBasis.secondFactorIn(own)));
    }
}
