package io.culver.accounts.directory;

import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The mail of accounts, as far as their creation and deletion concern it. */
public interface MailLifecycle {
    /** Creates the mail of a new account: an INBOX and the usual mailboxes. */
    void create(AccountId account, Map<QuotaResource, QuotaSetting> quota);

    /** Deletes what {@link #create} has made, for an account that never had a name. */
    void discard(AccountId account);

    /** Those of the accounts whose mail exists and is not closed, also if it is damaged. */
    List<AccountId> existing(List<AccountId> accounts);

    /** The quota settings of the account itself, also if it is closed. Does not load its mail. */
    Map<QuotaResource, QuotaSetting> quotaSettings(AccountId account);

    /** Whether the account's mail exists, and is {@linkplain #close closed}. */
    boolean isClosed(AccountId account);

    /**
     * With whom the account shares mailboxes; with nobody if it is closed, damaged or follows
     * another server.
     */
    Shares shares(AccountId account);

    /**
     * The text of the account's own form of mailbox names; empty if it has none. Absent if the mail
     * would have to be loaded, or cannot be read.
     */
    Optional<String> nameForm(AccountId account);

    /** Refuses all requests for the account's mail, and keeps it. Can be repeated. */
    void close(AccountId account);

    /** Undoes {@link #close}. Can be repeated. */
    void open(AccountId account);

    /** Fails with {@code UNAVAILABLE} if the account's data key is missing. */
    default void requireKey(AccountId account) {}

    /** Deletes the copy of the account's search index. */
    void deleteIndex(AccountId account);

    /**
     * Deletes the messages of a closed account for good. Returns false if a legal hold keeps them.
     */
    boolean deleteContents(AccountId account);

    /** The time to record for a deletion, so that the account's retention has just ended. */
    Instant removedSoon(AccountId account);

    /** Whether the mail of an account that was deleted at this time is still kept. */
    boolean isWithinRetention(AccountId account, Instant deleted);

    /**
     * With whom an account shares mailboxes.
     *
     * @param users the ids under which {@link SharingRecords} must name the account
     * @param isSharedAccount whether no user has the account as their own
     */
    record Shares(List<AccountId> users, boolean isSharedAccount) {
        public static final Shares NONE = new Shares(List.of(), false);

        public Shares {
            users = List.copyOf(users);
        }

        /** Lets each of the users find the account below this name. */
        public void recordIn(SharingRecords records, AccountId account, LoginName login) {
            var owner = new SharingRecords.Owner(account, login, isSharedAccount);
            users.forEach(user -> records.put(user, owner));
        }
    }

    /** Whether the account may have shares or confirmations, which depend on its standing. */
    default boolean followsStanding(AccountId account) {
        return false;
    }

    /**
     * Ends what administrators had confirmed before the account was disabled or enabled, and lets
     * all nodes notice that change. Can be repeated.
     */
    default void followDisabling(AccountId account, boolean isDisabled) {}

    /** The same after the user of an enabled account has left LDAP or returned. */
    default void followLeaving(AccountId account) {}

    /** Whether the account has been, or is being, moved to another installation. */
    default boolean isMoved(AccountId account) {
        return false;
    }
}
