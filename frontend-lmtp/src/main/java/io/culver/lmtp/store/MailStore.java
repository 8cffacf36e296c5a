package io.culver.lmtp.store;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.AccountId;
import io.culver.model.FiledMessage;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.SpecialUse;
import io.culver.model.Undelivered;
import io.culver.model.sieve.FilterMail;
import io.culver.model.sieve.FilterOffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The accounts, as far as delivery needs them. All methods may fail with {@code UNAVAILABLE}. */
public interface MailStore {
    /** The recipient of mail to an address; empty if there is none. */
    Optional<Recipient> find(LoginName address);

    /**
     * The name of the node that {@link #find} asks, so that its trouble can be kept from others.
     * Never fails.
     */
    default String nodeOf(LoginName address) {
        return "";
    }

    /** The same for the node that stores an account's mail. */
    default String nodeOf(AccountId account) {
        return "";
    }

    /** The addresses of the users behind a group's address; none for any other. */
    List<String> expand(String address);

    /**
     * Adds a message to an account, unless a Sieve script has to run first. Repeated calls with the
     * same id add one copy, as long as the service remembers the id. Also fails with {@code
     * OVER_QUOTA}, {@code TOO_BIG}, {@code LIMIT}, or {@code NO_SUCH_ACCOUNT} if the account was
     * deleted meanwhile.
     */
    DeliveryResult deliver(Recipient recipient, OpId delivery, Content message, FilterOffer offer);

    /**
     * Adds a message to a mailbox, whether or not there is a script. Otherwise as {@link #deliver},
     * but also fails with {@code NO_SUCH_TARGET}.
     *
     * @param original the result of storing the same octets in another mailbox; both are then one
     *     email
     * @return absent if the call was settled afterwards
     */
    @CanIgnoreReturnValue
    Optional<FiledMessage> store(
            AccountId account,
            MailboxName mailbox,
            Flags flags,
            OpId delivery,
            Content message,
            Optional<FiledMessage> original);

    /**
     * Adds a message to INBOX that must not fail for a full account, which may grow to twice its
     * quota by this. Otherwise as {@link #store}.
     */
    void storeBeyondQuota(AccountId account, OpId delivery, Content message);

    /** Keeps a forwarded message as deleted mail, which needs no room in the quota. */
    void keepForwarded(AccountId account, OpId delivery, Content message);

    /** Whether an account has this address as a name. */
    boolean isOfAccount(String address);

    /**
     * Creates a mailbox and subscribes to it, unless it exists. Fails with {@code LIMIT}, {@code
     * OVER_QUOTA}, or {@code USE_REFUSED}.
     */
    void create(AccountId account, MailboxName mailbox, Optional<SpecialUse> use);

    /**
     * Remembers ids for the account's filter. Fails with {@code LIMIT}.
     *
     * @param seen for the key of each id, how long to remember it
     */
    void remember(AccountId account, Map<String, Duration> seen);

    /** The same for one id. Returns false if it is remembered already. */
    boolean rememberIfNew(AccountId account, String key, Duration time);

    /** Returns a permit for each mail of the scripts, and counts those that it grants. */
    List<FilterMail.Permit> permit(Recipient recipient, List<FilterMail> mails);

    /** Records that a message was not stored. Never fails. */
    void note(AccountId account, Undelivered mail);

    /**
     * Whether an account may send under an address.
     *
     * @param own an address for which it gets the mail
     */
    boolean maySend(AccountId account, String own, String address);

    /**
     * The main login name of an account, if it is known and the account gets the mail for this
     * address.
     */
    Optional<LoginName> loginOf(AccountId account, String own);
}
