package io.culver.imap.store;

import io.culver.model.AccessControlList;
import io.culver.model.AccountId;
import io.culver.model.AccountNews;
import io.culver.model.AnnotationName;
import io.culver.model.GroupName;
import io.culver.model.ListedMailbox;
import io.culver.model.MailException;
import io.culver.model.MailboxBranch;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MailboxStatus;
import io.culver.model.ModSeq;
import io.culver.model.NameForm;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.Quota;
import io.culver.model.Right;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import io.culver.model.SearchCriteria;
import io.culver.model.SearchedMailbox;
import io.culver.model.SpecialUse;
import io.culver.model.login.Identity;
import io.culver.model.login.SessionEndReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The mail of a logged-in user. Except for {@link #news}, reads include all changes that were
 * acknowledged before the call.
 */
public interface Account {

    /** Who has logged in. */
    Identity identity();

    /** Whether the user may send mail under an address. */
    boolean maySendAs(String address);

    /**
     * Renews the login until it is closed.
     *
     * @param session the name of the connection, as in log lines
     * @param onEnd called once if the store ends the login, such as after a change of the password.
     *     It must not block.
     */
    OpenLogin begin(String session, Consumer<SessionEndReason> onEnd);

    default AccountId id() {
        return identity().account();
    }

    /**
     * The accounts of others who share mailboxes with the user. Each has the mailboxes by the names
     * that the user sees.
     */
    List<Account> others();

    /** Whether all changes fail with PERMISSION_DENIED. */
    default boolean isReadOnly() {
        return identity().isReadOnly();
    }

    /** The account's own form of mailbox names, if it has one. */
    Optional<NameForm> ownNameForm();

    /** All mailboxes and subscribed names, sorted by name. */
    List<ListedMailbox> mailboxes();

    /**
     * The same without the mailboxes of accounts that a command does not need, so that it neither
     * waits for them nor fails with them.
     *
     * @param isNeeded gets the name below which the mailboxes of another account are
     */
    default List<ListedMailbox> mailboxes(Predicate<MailboxName> isNeeded) {
        return mailboxes();
    }

    /**
     * The same, but names that these branches do not need may be missing. Without branches, none
     * is.
     */
    default List<ListedMailbox> mailboxes(
            Predicate<MailboxName> isNeeded, List<MailboxBranch> branches) {
        return mailboxes(isNeeded);
    }

    /**
     * Selects a mailbox. Fails with NO_SUCH_MAILBOX.
     *
     * @param claimRecent whether new messages are recent for this session alone; EXAMINE leaves
     *     them for others
     */
    OpenMailbox open(MailboxName name, boolean claimRecent);

    /** Returns the status of a mailbox. Fails with NO_SUCH_MAILBOX. */
    MailboxStatus status(MailboxName name);

    /**
     * Returns the status of mailboxes that were just listed. Leaves out those that no longer exist,
     * or that the user may not read. RFC 4314 §4
     */
    Map<MailboxName, MailboxStatus> statuses(List<MailboxName> names);

    /**
     * Searches several mailboxes in one state of the account. Mailboxes that no longer exist are
     * skipped. Otherwise as {@link OpenMailbox#search}. Their names only tell their accounts.
     */
    List<SearchedMailbox> search(
            SequencedMap<MailboxId, MailboxName> mailboxes, SearchCriteria criteria);

    /** The name of the quota root that a mailbox belongs to. RFC 9208 §3.1 */
    String quotaRoot(MailboxName mailbox);

    /** The usage and limits of a quota root. Fails with NO_SUCH_ACCOUNT or PERMISSION_DENIED. */
    Quota quota(String root);

    /**
     * Creates a mailbox and its missing parents. Fails with ALREADY_EXISTS, USE_REFUSED, LIMIT or
     * OVER_QUOTA.
     */
    MailboxId create(MailboxName name, Optional<SpecialUse> use);

    /** Deletes a mailbox. Fails with NO_SUCH_MAILBOX or HAS_CHILDREN, and with CANNOT for INBOX. */
    void delete(MailboxName name);

    /**
     * Renames a mailbox and all below it. Fails with NO_SUCH_MAILBOX or ALREADY_EXISTS, and with
     * CANNOT if the new name is below the old one.
     */
    void rename(MailboxName from, MailboxName to);

    /** Subscribes to a name, whether or not such a mailbox exists. Fails with LIMIT. */
    void subscribe(MailboxName name);

    void unsubscribe(MailboxName name);

    /**
     * The annotations of a mailbox, or of the account itself if none is given. Fails with
     * NO_SUCH_MAILBOX. RFC 5464 §4.2
     */
    Map<AnnotationName, Octets> metadata(Optional<MailboxName> mailbox);

    /** The annotations of all mailboxes that have any, of the accounts that were listed last. */
    Map<MailboxId, Map<AnnotationName, Octets>> metadataOfMailboxes();

    /**
     * Sets annotations of a mailbox, or of the account itself, and removes those without a value,
     * in one atomic change. Fails with NO_SUCH_MAILBOX, PERMISSION_DENIED, TOO_BIG, LIMIT or
     * USE_REFUSED. RFC 5464 §4.3
     */
    void setMetadata(Optional<MailboxName> mailbox, Map<AnnotationName, Optional<Octets>> values);

    /** The user's rights on a mailbox. Fails with NO_SUCH_MAILBOX. RFC 4314 §3.5 */
    Rights rights(MailboxName mailbox);

    /**
     * Whether the user may learn the UIDs of a mailbox, which count its mail. Never fails. RFC 4315
     * §3
     */
    default boolean showsUids(MailboxName mailbox) {
        try {
            return MailboxNamespace.of(mailbox) == MailboxNamespace.PERSONAL
                    || rights(mailbox).contains(Right.READ);
        } catch (MailException _) {
            return false;
        }
    }

    /** The groups that the user is in. */
    Set<GroupName> groups();

    /** The login name of the user who owns a mailbox. */
    String ownerOf(MailboxName mailbox);

    /** The rights of others on a mailbox. Fails with NO_SUCH_MAILBOX or PERMISSION_DENIED. */
    AccessControlList acl(MailboxName mailbox);

    /**
     * Changes the rights of an identifier on a mailbox. Fails with NO_SUCH_MAILBOX,
     * PERMISSION_DENIED, LIMIT, or CANNOT for the owner. RFC 4314 §3.1
     *
     * @param identifier a login name, {@code anyone} or {@code $group}, with a dash before it for
     *     negative rights
     * @return a sentence if the user keeps access that the change seems to take away
     */
    Optional<String> setAcl(MailboxName mailbox, String identifier, RightsChange change);

    /** Begins an upload. Any of its steps may fail with NO_SUCH_TARGET or OVER_QUOTA. */
    AppendSession append(MailboxName target);

    /**
     * Notifies the listener of changes after {@code since}, until the subscription is closed.
     *
     * @param listener receives the account's last change. It must not block.
     */
    Subscription watch(ModSeq since, Consumer<ModSeq> listener);

    /**
     * The events of all mailboxes after {@code since}, at least up to the existing change {@code
     * atLeast}. If {@code since} is zero, returns the current state of all names instead.
     */
    AccountNews news(ModSeq since, ModSeq atLeast);

    /** Whether this session requested the change recently. */
    boolean isOwn(OpId op);

    /** The account for one request of JMAP, without those of others. */
    AccountEmails emails();
}
