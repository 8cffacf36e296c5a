package io.culver.node.jmap.push;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AccessControlList;
import io.culver.model.Actor;
import io.culver.model.MailboxId;
import io.culver.model.Right;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A type whose state has changed for some guests.
 *
 * @param acl of the changed mailbox; absent if the change is the guest's own
 */
record SharedChange(String type, Optional<AccessControlList> acl) {
    static final String MAILBOX = "Mailbox";
    private static final String DELIVERY = "EmailDelivery";

    /** None for mailboxes that are not shared. */
    static Stream<SharedChange> of(LogReceiver.Decided entry) {
        Change change = entry.change();
        Stream<MailboxState> changed =
                change instanceof Change.MailboxesRenamed it
                        ? entry.after().mailboxes().stream()
                                .filter(each ->
                                        each.name().equals(it.to())
                                                || each.name().isBelow(it.to())
                                                || it.to().isBelow(each.name()))
                        : Stream.of(entry.before(), entry.after())
                                .flatMap(state ->
                                        change.mailboxes().stream()
                                                .flatMap(it -> state.mailbox(it).stream()));
        return Stream.concat(
                of(changed, MAILBOX, "Thread", "Email"),
                of(target(change).flatMap(entry.after()::mailbox).stream(), DELIVERY));
    }

    private static Stream<SharedChange> of(Stream<MailboxState> mailboxes, String... types) {
        return mailboxes
                .map(MailboxState::acl)
                .filter(it -> !it.isEmpty())
                .distinct()
                .flatMap(acl -> Stream.of(types).map(it -> new SharedChange(it, Optional.of(acl))));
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
        return acl.map(it -> it.rightsOf(guest))
                .map(it ->
                        it.contains(Right.LOOKUP)
                                && (type.equals(MAILBOX) || it.contains(Right.READ)))
                .orElse(true);
    }
}
