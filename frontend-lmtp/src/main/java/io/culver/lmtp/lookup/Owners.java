package io.culver.lmtp.lookup;

import io.culver.lmtp.protocol.MailAddress;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Optionals;
import io.culver.model.Undelivered;
import java.util.List;
import java.util.Optional;

/**
 * The accounts behind addresses. Methods fail with a {@link MailException} if there is no answer
 * now.
 */
public interface Owners {
    /** After it, Postfix closes the connection, and mail clients open another. */
    String LOG_IN_AGAIN = "421 4.7.0 This login has ended; log in again";

    /** Why an address is looked up. */
    enum Purpose {
        /** Its mail bounces if nobody has it. So the lookup fails while accounts may be missing. */
        DELIVERY,

        /** The MTA asks who may send under it. */
        SENDING,
        /** The address may well be foreign, and its mail must not wait for that. */
        OTHER
    }

    /**
     * The account that gets the mail for an address; empty only if it is certain that there is
     * none.
     */
    Optional<Owner> find(LoginName address, Purpose purpose);

    /**
     * Whether the account's quota allows one more message.
     *
     * @param octets 0 if the size is unknown
     */
    boolean hasRoom(AccountId account, long octets);

    /**
     * An account.
     *
     * @param senders the main login names of those who may send under the address
     * @param isCatchAll whether it only gets the mail, as the address is nobody's
     */
    record Owner(
            AccountId account, List<String> senders, boolean isCatchAll, boolean isSuspended) {}

    /**
     * Whether a connection that has logged in under this name must log in again.
     *
     * @param client its IP address; empty if the MTA does not report it
     */
    boolean hasLoginEnded(LoginName user, String client);

    /** As {@link #hasLoginEnded}, for any text that an MTA sends as a login name. */
    default boolean mustLogInAgain(String user, String client) {
        return nameOf(user).filter(it -> hasLoginEnded(it, client)).isPresent();
    }

    /** The addresses of the users behind a group's address; none for any other. */
    List<String> expand(LoginName address);

    /** As {@link #find}, for any text that an MTA sends as an address. */
    default Optional<Owner> ownerOf(String address, Purpose purpose) {
        return nameOf(address).flatMap(it -> find(it, purpose));
    }

    /** Empty if nobody can have such an address. */
    static Optional<LoginName> nameOf(String address) {
        boolean isHalfQuoted = address.lastIndexOf('"') == 0;
        return Optionals.ifValid(
                () -> new LoginName(isHalfQuoted ? address : new MailAddress(address).name()));
    }

    /** Records that a message was not stored. Never fails. */
    void note(AccountId account, Undelivered mail);
}
