package io.culver.node.feature.jmap.push;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccessControlList;
import io.culver.model.Actor;
import io.culver.model.MailboxId;
import io.culver.model.Right;
import io.culver.model.Rights;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A type whose state has changed for some guests.
 *
 * @param mailbox absent if the change is the guest's own
 */
record SharedChange(String type, Optional<OfMailbox> mailbox) {
    static final String MAILBOX = "Mailbox";
    private static final String DELIVERY = "EmailDelivery";

    /** What an entry has done to one mailbox. One that does not exist gives no rights. */
    record OfMailbox(
            MailboxId id,
            AccessControlList before,
            AccessControlList after,
            boolean isRenamed,
            boolean isModified) {
        static OfMailbox of(LogReceiver.Decided entry, MailboxId id) {
            Optional<MailboxState> before = entry.before().mailbox(id);
            Optional<MailboxState> after = entry.after().mailbox(id);
            return new OfMailbox(
                    id,
                    before.map(MailboxState::acl).orElse(AccessControlList.NONE),
                    after.map(MailboxState::acl).orElse(AccessControlList.NONE),
                    !before.map(MailboxState::name).equals(after.map(MailboxState::name)),
                    !before.map(MailboxState::highestModSeq)
                            .equals(after.map(MailboxState::highestModSeq)));
        }

        boolean concerns(Actor guest, String type) {
            Rights had = shown(before.rightsOf(guest, id));
            Rights has = shown(after.rightsOf(guest, id));
            boolean reads = has.contains(Right.READ);
            if (isModified && reads) {
                return true;
            }
            if (type.equals(DELIVERY)) {
                return reads && !had.contains(Right.READ);
            }
            boolean isListedAnew = !had.equals(has) || (isRenamed && !has.isEmpty());
            return isListedAnew && (type.equals(MAILBOX) || reads || had.contains(Right.READ));
        }

        private static Rights shown(Rights rights) {
            return rights.contains(Right.LOOKUP) ? rights : Rights.NONE;
        }
    }

    /** None for mailboxes that are not shared. */
    static Stream<SharedChange> of(LogReceiver.Decided entry) {
        Change change = entry.change();
        if (change.isOfForward()) {
            return Stream.empty();
        }
        Stream<MailboxId> changed =
                change instanceof Change.MailboxesRenamed
                        ? entry.after().mailboxes().stream().map(MailboxState::id)
                        : change.mailboxes().stream();
        return Stream.concat(
                of(entry, changed, MAILBOX, "Thread", "Email"),
                of(entry, target(change).stream(), DELIVERY));
    }

    private static Stream<SharedChange> of(
            LogReceiver.Decided entry, Stream<MailboxId> mailboxes, String... types) {
        return mailboxes
                .map(it -> OfMailbox.of(entry, it))
                .filter(it -> !it.before.isEmpty() || !it.after.isEmpty())
                .filter(it -> it.isRenamed || it.isModified || !it.before.equals(it.after))
                .distinct()
                .map(Optional::of)
                .flatMap(mailbox -> Stream.of(types).map(it -> new SharedChange(it, mailbox)));
    }

    /**
     * For a guest, emails are also new when they come from a hidden mailbox, or with a new right.
     */
    private static Optional<MailboxId> target(Change change) {
        return switch (change) {
            case Change.MessagesAppended it -> Optional.of(it.mailbox());
            case Change.MessageReplaced it -> target(it.replacement());
            case Change.MessagesCopied it -> Optional.of(it.target());
            case Change.MessagesMoved it -> Optional.of(it.target());
            case Change.InboxEmptied it -> Optional.of(it.created().getLast().id());
            case Change.AclChanged it -> Optional.of(it.mailbox());
            default -> Optional.empty();
        };
    }

    boolean concerns(Actor guest) {
        return mailbox.map(it -> it.concerns(guest, type)).orElse(true);
    }

    Stream<AccessControlList> acls() {
        return mailbox.stream().flatMap(it -> Stream.of(it.before, it.after));
    }
}
