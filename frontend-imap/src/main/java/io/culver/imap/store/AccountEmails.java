package io.culver.imap.store;

import io.culver.model.ContentRange;
import io.culver.model.EmailId;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.MetaPart;
import io.culver.model.PartialMeta;
import io.culver.model.ThreadId;
import io.culver.model.email.EmailMailbox;
import io.culver.model.email.EmailQuery;
import io.culver.model.email.EmailRow;
import io.culver.model.email.EmailState;
import io.culver.model.email.ObjectChanges;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * One account as JMAP shows it, for one request and one thread. Its first call reads the present
 * state, and the others stay at that state if they can. All fail with NO_SUCH_ACCOUNT for a guest
 * who may read nothing.
 */
public interface AccountEmails {
    /** The state of the last result. */
    EmailState state();

    /**
     * Each of the first two is false only if there was no such change.
     *
     * @param hasOnlyUnseen true only if the state has changed, but no object, as after a forward
     *     without a copy
     */
    record News(boolean mayHaveEmails, boolean mayHaveSettings, boolean hasOnlyUnseen) {}

    /** Reads the present state, and what has happened after an earlier one. */
    News refresh(Optional<EmailState> since);

    /** Begins the changes of one call. Later reads include them. */
    EmailChanges change(Optional<String> ifInState);

    /** For the user's own account only. */
    UserServices user();

    /**
     * The id of an email in its own account, for {@link UserServices#submit}. Guests see another
     * one.
     */
    EmailId storedId(EmailId shown);

    /** To a guest, none is subscribed: their own account has their subscriptions. */
    List<EmailMailbox> mailboxes(boolean withCounts);

    /** What IMAP puts before the names of these mailboxes; empty in the user's own account. */
    String prefix();

    /** The subscribed names in the user's own account that none of its mailboxes has. */
    List<MailboxName> otherSubscriptions();

    /** Passes on those that exist. */
    void emails(List<EmailId> ids, Consumer<EmailRow> each);

    /**
     * Passes on an email of which a part is to be attached. Its owner also gets a destroyed one, if
     * they have recently attached a part of it.
     */
    void toAttach(EmailId id, Consumer<EmailRow> found);

    /** Passes on all emails of these threads. */
    void threads(List<ThreadId> ids, Consumer<EmailRow> each);

    /** Fails with NO_SUCH_MESSAGE if the result lacks the anchor, and with LIMIT. */
    EmailQuery.Page query(EmailQuery query, EmailQuery.Window window);

    /** Fails as {@link #changes}, and with TOO_BIG for more than {@code most} changes. */
    EmailQuery.Splices queryChanges(EmailQuery query, String since, int most);

    /** Fails with CANNOT if the state is unknown. */
    ObjectChanges changes(ObjectChanges.Type type, String since, int most);

    /** As {@link OpenMailbox#describe}, for emails that are in this mailbox. */
    void describe(
            MailboxId mailbox,
            List<EmailId> emails,
            Set<MetaPart> parts,
            BiConsumer<EmailId, PartialMeta> each);

    /** As {@link OpenMailbox#read}, for emails that are in this mailbox. */
    void read(MailboxId mailbox, List<ContentRange> ranges, OpenMailbox.Pieces pieces);
}
