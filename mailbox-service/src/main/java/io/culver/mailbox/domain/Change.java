package io.culver.mailbox.domain;

import io.culver.model.AclEntry;
import io.culver.model.AnnotationName;
import io.culver.model.AppendResult;
import io.culver.model.CopyResult;
import io.culver.model.EmailId;
import io.culver.model.ExpungeResult;
import io.culver.model.FlagChange;
import io.culver.model.Life;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Rights;
import io.culver.model.SpecialUse;
import io.culver.model.StoreResult;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.model.UidValidity;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The change that a log entry makes. Everything is decided: applying it makes no choices and cannot
 * fail. Existing messages are named by ranges of UIDs.
 */
public sealed interface Change {
    /** Parents come first; the last mailbox is the one that was requested. */
    record MailboxesCreated(List<NewMailbox> created) implements Change {
        public MailboxesCreated {
            created = List.copyOf(created);
        }
    }

    /** {@code name} is absent in entries of versions that did not record it. */
    record MailboxDeleted(MailboxId mailbox, Optional<MailboxName> name) implements Change {}

    /**
     * {@code from} and all mailboxes below it move to {@code to}; {@code created} are the missing
     * parents of {@code to}.
     */
    record MailboxesRenamed(MailboxName from, MailboxName to, List<NewMailbox> created)
            implements Change {
        public MailboxesRenamed {
            created = List.copyOf(created);
        }
    }

    /**
     * INBOX was renamed: {@code uids}, all of its messages, move to the last mailbox of {@code
     * created}. RFC 9051 §6.3.6
     */
    record InboxEmptied(MailboxId inbox, UidSet uids, List<NewMailbox> created) implements Change {
        public InboxEmptied {
            created = List.copyOf(created);
        }
    }

    record Subscribed(MailboxName name) implements Change {}

    record Unsubscribed(MailboxName name) implements Change {}

    /**
     * The messages get ascending UIDs from {@code first} on.
     *
     * @param isOfForward see {@link Change#isOfForward}
     */
    record MessagesAppended(
            MailboxId mailbox,
            UidValidity uidValidity,
            Uid first,
            List<NewMessage> messages,
            boolean isOfForward)
            implements Change {
        public MessagesAppended {
            messages = List.copyOf(messages);
        }

        public MessagesAppended(
                MailboxId mailbox, UidValidity uidValidity, Uid first, List<NewMessage> messages) {
            this(mailbox, uidValidity, first, messages, false);
        }

        public UidSet uids() {
            return UidSet.of(first, first.plus(messages.size() - 1L));
        }
    }

    /**
     * REPLACE: one message was expunged and another appended, maybe to another mailbox. RFC 8508
     */
    record MessageReplaced(MailboxId mailbox, Uid uid, MessagesAppended replacement)
            implements Change {}

    /**
     * {@code changed} are exactly the messages whose flags differ afterwards; {@code refused} is
     * recorded only for the answer.
     */
    record FlagsChanged(MailboxId mailbox, UidSet changed, FlagChange change, UidSet refused)
            implements Change {}

    /** {@code isExpiry} is false in all entries of versions before 0.4. */
    record MessagesExpunged(MailboxId mailbox, UidSet uids, boolean isExpiry, boolean isOfForward)
            implements Change {
        public MessagesExpunged(MailboxId mailbox, UidSet uids, boolean isExpiry) {
            this(mailbox, uids, isExpiry, false);
        }
    }

    /**
     * The source messages, all of which exist, get UIDs from {@code first} on in the target.
     *
     * @param missing the rights that the user lacked in the target: flags that need them were not
     *     copied. RFC 4314 §4
     */
    record MessagesCopied(
            MailboxId source,
            UidSet sourceUids,
            MailboxId target,
            UidValidity uidValidity,
            Uid first,
            Rights missing)
            implements Change {
        public UidSet targetUids() {
            return UidSet.of(first, first.plus(sourceUids.size() - 1));
        }
    }

    /**
     * As {@link MessagesCopied}, and the source messages are expunged. Source and target may be the
     * same mailbox.
     */
    record MessagesMoved(
            MailboxId source,
            UidSet sourceUids,
            MailboxId target,
            UidValidity uidValidity,
            Uid first,
            Rights missing)
            implements Change {
        /** The first half of the change. */
        public MessagesCopied asCopied() {
            return new MessagesCopied(source, sourceUids, target, uidValidity, first, missing);
        }

        public UidSet targetUids() {
            return UidSet.of(first, first.plus(sourceUids.size() - 1));
        }
    }

    record EmailIdsReserved(EmailId first, int count) implements Change {}

    /** All mailboxes of the account got a new UIDVALIDITY, the same for each. RFC 9051 §2.3.1.1 */
    record UidValidityRenewed(UidValidity uidValidity, Set<MailboxId> mailboxes) implements Change {
        public UidValidityRenewed {
            mailboxes = Set.copyOf(mailboxes);
        }
    }

    /**
     * The first entry of a later life. {@link NewLife} decides its numbers.
     *
     * @param skippedUids in each mailbox. If there are any, all mailboxes and messages get this
     *     entry's mod-sequence, as programs may know later ones
     */
    record LifeBegun(Life life, MailboxId nextMailbox, UidValidityRenewed renewed, long skippedUids)
            implements Change {}

    /** Replaces all quota settings of the account. */
    record QuotaChanged(Map<QuotaResource, QuotaSetting> settings) implements Change {
        public QuotaChanged {
            settings = Map.copyOf(settings);
        }
    }

    /**
     * Annotations of a mailbox, or of the account itself, were set, or removed if the value is
     * absent.
     *
     * @param use absent if the special use of the mailbox stays the same
     */
    record MetadataChanged(
            Optional<MailboxId> mailbox,
            Map<AnnotationName, Optional<Octets>> values,
            Optional<NewUse> use)
            implements Change {
        public MetadataChanged {
            values = Map.copyOf(values);
        }

        /** The names of all annotations that were set or removed. */
        public SortedSet<AnnotationName> names() {
            SortedSet<AnnotationName> names = new TreeSet<>(values.keySet());
            if (use.isPresent()) {
                names.add(AnnotationName.SPECIAL_USE);
            }
            return names;
        }
    }

    /** The entry replaces the one with the same identifier; without rights, it removes it. */
    record AclChanged(MailboxId mailbox, AclEntry entry) implements Change {}

    /**
     * The new special use of a mailbox. RFC 6154
     *
     * @param former the mailbox that had this use before and lost it
     */
    record NewUse(Optional<SpecialUse> use, Optional<MailboxId> former) {}

    /** The answer to the request, once the change is committed as entry {@code seq}. */
    default Answer answer(ModSeq seq) {
        return switch (this) {
            case MailboxesCreated it -> new Answer.Created(seq, it.created().getLast().id());
            case MailboxDeleted _ -> new Answer.Done(seq);
            case MailboxesRenamed _ -> new Answer.Done(seq);
            case InboxEmptied _ -> new Answer.Done(seq);
            case Subscribed _ -> new Answer.Done(seq);
            case Unsubscribed _ -> new Answer.Done(seq);
            case MessagesAppended it ->
                    new Answer.Appended(
                            new AppendResult(it.mailbox(), it.uidValidity(), it.uids(), seq));
            case MessageReplaced it -> it.replacement().answer(seq);
            case FlagsChanged it ->
                    new Answer.Stored(new StoreResult(seq, it.changed(), it.refused()));
            case MessagesExpunged it -> new Answer.Expunged(new ExpungeResult(seq, it.uids()));
            case MessagesCopied it ->
                    new Answer.Copied(
                            it.target(),
                            new CopyResult(
                                    seq, it.uidValidity(), it.sourceUids(), it.targetUids()));
            case MessagesMoved it ->
                    new Answer.Copied(
                            it.target(),
                            new CopyResult(
                                    seq, it.uidValidity(), it.sourceUids(), it.targetUids()));
            case EmailIdsReserved it -> new Answer.Reserved(seq, it.first(), it.count());
            case UidValidityRenewed _ -> new Answer.Done(seq);
            case LifeBegun _ -> new Answer.Done(seq);
            case QuotaChanged _ -> new Answer.Done(seq);
            case MetadataChanged _ -> new Answer.Done(seq);
            case AclChanged _ -> new Answer.Done(seq);
        };
    }

    /**
     * Whether it adds or expunges a message that a filter has forwarded without a copy. Both are in
     * one commit, so no user sees the message, and neither is news to anybody. ADR 0127
     */
    default boolean isOfForward() {
        return false;
    }

    /** Messages whose contents are new to the account. */
    default List<NewMessage> contents() {
        return switch (this) {
            case MessagesAppended it -> it.messages();
            case MessageReplaced it -> it.replacement().messages();
            case MailboxesCreated _,
                    MailboxDeleted _,
                    MailboxesRenamed _,
                    InboxEmptied _,
                    Subscribed _,
                    Unsubscribed _,
                    FlagsChanged _,
                    MessagesExpunged _,
                    MessagesCopied _,
                    MessagesMoved _,
                    EmailIdsReserved _,
                    UidValidityRenewed _,
                    LifeBegun _,
                    QuotaChanged _,
                    MetadataChanged _,
                    AclChanged _ ->
                    List.of();
        };
    }

    /**
     * Mailboxes that were created or deleted, or whose messages, UIDs, annotations or access
     * control list changed.
     */
    default Set<MailboxId> mailboxes() {
        return switch (this) {
            case MailboxesCreated it -> NewMailbox.ids(it.created());
            case MailboxDeleted it -> Set.of(it.mailbox());
            case MailboxesRenamed it -> NewMailbox.ids(it.created());
            case InboxEmptied it -> union(Set.of(it.inbox()), NewMailbox.ids(it.created()));
            case Subscribed _ -> Set.of();
            case Unsubscribed _ -> Set.of();
            case MessagesAppended it -> Set.of(it.mailbox());
            case MessageReplaced it -> union(Set.of(it.mailbox()), it.replacement().mailboxes());
            case FlagsChanged it -> Set.of(it.mailbox());
            case MessagesExpunged it -> Set.of(it.mailbox());
            case MessagesCopied it -> Set.of(it.target());
            case MessagesMoved it -> union(Set.of(it.source()), Set.of(it.target()));
            case EmailIdsReserved _ -> Set.of();
            case UidValidityRenewed it -> it.mailboxes();
            case LifeBegun it -> it.renewed().mailboxes();
            case QuotaChanged _ -> Set.of();
            case MetadataChanged it -> {
                Set<MailboxId> former = toSet(it.use().flatMap(NewUse::former));
                yield union(toSet(it.mailbox()), former);
            }
            case AclChanged it -> Set.of(it.mailbox());
        };
    }

    private static Set<MailboxId> toSet(Optional<MailboxId> mailbox) {
        return mailbox.map(Set::of).orElse(Set.of());
    }

    private static Set<MailboxId> union(Set<MailboxId> some, Set<MailboxId> others) {
        Set<MailboxId> all = new HashSet<>(some);
        all.addAll(others);
        return all;
    }
}
