package io.culver.accounts.source;

import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Secret;
import java.util.List;
import java.util.Optional;

/**
 * The systems that authenticate users beside the account directory.
 *
 * @param users whose first mail creates their account
 */
public record IdentitySources(
        Tokens tokens, Passwords passwords, Certificates certificates, Optional<Users> users) {
    /** No other systems: only the account directory authenticates users. */
    public static final IdentitySources NONE =
            new IdentitySources(
                    _ -> {
                        throw new MailException(
                                MailError.AUTHENTICATION_FAILED, "Tokens are not accepted");
                    },
                    (_, _) -> Optional.empty());

    /** Without client certificates, and without accounts for mail. */
    public IdentitySources(Tokens tokens, Passwords passwords) {
        this(
                tokens,
                passwords,
                _ -> {
                    throw new MailException(
                            MailError.AUTHENTICATION_FAILED, "Certificates are not accepted");
                },
                Optional.empty());
    }

    /** An identity provider that issues access tokens. */
    @FunctionalInterface
    public interface Tokens {
        /**
         * Returns the user whose token this is. Fails with {@code AUTHENTICATION_FAILED}; {@code
         * UNAVAILABLE} if the token cannot be checked.
         */
        ExternalUser verify(Secret token);
    }

    /** A directory that knows the passwords of its users. */
    @FunctionalInterface
    public interface Passwords {
        /**
         * Returns the user whose password this is; nothing if the user is unknown or the password
         * wrong. Fails with {@code UNAVAILABLE} if the password cannot be checked.
         */
        Optional<ExternalUser> verify(LoginName user, Secret password);
    }

    /** A directory that can be searched for users without their passwords. */
    @FunctionalInterface
    public interface Users {
        /**
         * Returns the login name of the user with this address; nothing if there is none. Fails
         * with {@code UNAVAILABLE} if the directory cannot be searched; {@code
         * AUTHENTICATION_FAILED} if it has no single name for the address.
         */
        Optional<LoginName> find(LoginName address);
    }

    /** An authority that signs certificates of users. */
    @FunctionalInterface
    public interface Certificates {
        /**
         * Returns the user whose certificate this is. Fails with {@code AUTHENTICATION_FAILED};
         * {@code UNAVAILABLE} if the certificate cannot be checked.
         *
         * @param chain begins with the user's own certificate
         */
        ExternalUser verify(List<Octets> chain);
    }
}
