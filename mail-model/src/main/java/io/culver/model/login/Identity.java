package io.culver.model.login;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Who has logged in.
 *
 * @param account the account whose mail the session may use
 * @param user the main login name of that account
 * @param credential what the user logged in with: {@link #PASSWORD}, {@link #TOKEN}, {@link
 *     #CERTIFICATE}, or the id of another credential. Revoking it ends the session.
 * @param expires when the credential does, and with it the session; empty for never
 * @param isReadOnly whether the session may change nothing
 * @param serverProof after a login by SCRAM, the proof for the client that the server knows its
 *     password, too; otherwise empty. RFC 5802 §3
 */
public record Identity(
        AccountId account,
        LoginName user,
        String credential,
        Optional<Instant> expires,
        boolean isReadOnly,
        Octets serverProof) {
    /** Stands for the account's password. */
    public static final String PASSWORD = "password";

    /** Stands for an access token of the identity provider. */
    public static final String TOKEN = "token";

    /** Stands for a client certificate. */
    public static final String CERTIFICATE = "certificate";

    /** Before the id of the account whose user acts for {@code user}. */
    private static final String BY = "by-";

    /** Somebody who did not log in by SCRAM. */
    public Identity(
            AccountId account, LoginName user, String credential, Optional<Instant> expires) {
        this(account, user, credential, expires, false, Octets.EMPTY);
    }

    /** With a credential that does not expire. */
    public Identity(AccountId account, LoginName user, String credential) {
        this(account, user, credential, Optional.empty());
    }

    /** This login, by SCRAM. */
    public Identity withServerProof(Octets proof) {
        return new Identity(account, user, credential, expires, isReadOnly, proof);
    }

    /** This login, with or without the right to make changes. */
    public Identity withReadOnly(boolean other) {
        return new Identity(account, user, credential, expires, other, serverProof);
    }

    public boolean isExpired(Instant now) {
        return expires.filter(end -> !now.isBefore(end)).isPresent();
    }

    /** Another user, for whom this one acts. */
    public Identity actingFor(Identity other) {
        return new Identity(
                other.account, other.user, BY + account, expires, isReadOnly, serverProof);
    }

    /** The account whose user acts for {@code user}; empty if the user logged in themselves. */
    public Optional<AccountId> actingAccount() {
        return actingAccountIn(credential);
    }

    /** The same for the credential of a login. */
    public static Optional<AccountId> actingAccountIn(String credential) {
        return credential.startsWith(BY)
                ? Optional.of(new AccountId(UUID.fromString(credential.substring(BY.length()))))
                : Optional.empty();
    }

    /** Whether the user of this account acts for {@code user}. */
    boolean isActing(AccountId other) {
        return credential.equals(BY + other);
    }
}
