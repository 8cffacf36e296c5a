package io.culver.node.feature.webhook.feed;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMailbox;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.model.Actor;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailboxName;
import io.culver.model.MessageRow;
import io.culver.model.Origin;
import io.culver.model.Rights;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.feed.AccountEvent.Arrived;
import io.culver.node.feature.webhook.feed.AccountEvent.Detail;
import io.culver.node.feature.webhook.feed.AccountEvent.Message;
import io.culver.node.feature.webhook.feed.AccountEvent.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.LongStream;

/**
 * The events of one kind that a change causes, one for each message. There can be millions, so they
 * are made on demand, a range at a time.
 */
record MessageEvents(EventKind kind, long count, Maker maker) {
    /** Makes a range of the events. An element is empty if its message did not change. */
    @FunctionalInterface
    interface Maker {
        List<Optional<Detail>> make(long offset, int limit);
    }

    /** The events of a change, kind by kind and in order. Reads no message yet. */
    static List<MessageEvents> allOf(
            AccountState before, Change change, Actor actor, Origin origin) {
        if (change.isOfForward()) {
            return List.of();
        }
        return switch (change) {
            case Change.MessagesAppended it -> List.of(arrived(before, it, origin));
            case Change.MessageReplaced it ->
                    List.of(
                            arrived(before, it.replacement(), origin),
                            deleted(before.requireMailbox(it.mailbox()), UidSet.of(it.uid())));
            case Change.FlagsChanged it ->
                    List.of(flagged(before.requireMailbox(it.mailbox()), it, actor));
            case Change.MessagesExpunged it ->
                    List.of(deleted(before.requireMailbox(it.mailbox()), it.uids()));
            case Change.MailboxDeleted it -> {
                MailboxState mailbox = before.requireMailbox(it.mailbox());
                yield List.of(deleted(mailbox, mailbox.messages().uids()));
            }
            case Change.MessagesCopied it -> List.of(copied(EventKind.COPIED, before, it));
            case Change.MessagesMoved it -> List.of(copied(EventKind.MOVED, before, it.asCopied()));
            case Change.InboxEmptied it -> List.of(movedFromInbox(before, it));
            case Change.MailboxesCreated _,
                    Change.MailboxesRenamed _,
                    Change.Subscribed _,
                    Change.Unsubscribed _,
                    Change.EmailIdsReserved _,
                    Change.UidValidityRenewed _,
                    Change.LifeBegun _,
                    Change.QuotaChanged _,
                    Change.MetadataChanged _,
                    Change.AclChanged _ ->
                    List.of();
        };
    }

    private static MessageEvents arrived(
            AccountState before, Change.MessagesAppended change, Origin origin) {
        MailboxName mailbox = before.requireMailbox(change.mailbox()).name();
        boolean isDelivered = origin instanceof Origin.Delivery || origin instanceof Origin.Filter;
        Maker maker =
                (offset, limit) ->
                        LongStream.range(offset, change.messages().size())
                                .limit(limit)
                                .mapToObj(index -> appended(change, mailbox, (int) index))
                                .map(it ->
                                        Optional.<Detail>of(Arrived.withoutHeader(it, isDelivered)))
                                .toList();
        return new MessageEvents(EventKind.ARRIVED, change.messages().size(), maker);
    }

    private static Message appended(
            Change.MessagesAppended change, MailboxName mailbox, int index) {
        NewMessage it = change.messages().get(index);
        var place = new Place(mailbox, change.uidValidity(), change.first().plus(index));
        return new Message(place, it.email(), it.size(), it.flags());
    }

    /** A guest's change of \Seen is no event if each user of the mailbox has their own \Seen. */
    private static MessageEvents flagged(
            MailboxState mailbox, Change.FlagsChanged it, Actor actor) {
        boolean isOwnSeen = actor instanceof Actor.Guest && mailbox.ownSeen().isPresent();
        FlagChange change = isOwnSeen ? it.change().exceptSeen() : it.change();
        return ofStored(
                EventKind.FLAGGED, mailbox, it.changed(), (message, _) -> flagged(message, change));
    }

    private static Optional<Detail> flagged(Message before, FlagChange change) {
        Flags flags = change.applyTo(before.flags());
        var after = new Message(before.place(), before.email(), before.size(), flags);
        return flags.equals(before.flags())
                ? Optional.empty()
                : Optional.of(new AccountEvent.Flagged(after, before.flags()));
    }

    private static MessageEvents deleted(MailboxState mailbox, UidSet uids) {
        return ofStored(
                EventKind.DELETED,
                mailbox,
                uids,
                (message, _) -> Optional.of(new AccountEvent.Deleted(message)));
    }

    /** Renaming INBOX moves its messages to a new mailbox. RFC 9051 §6.3.6 */
    private static MessageEvents movedFromInbox(AccountState before, Change.InboxEmptied it) {
        NewMailbox target = it.created().getLast();
        var first = new Place(target.name(), target.uidValidity(), new Uid(1));
        return copied(
                EventKind.MOVED, before.requireMailbox(it.inbox()), it.uids(), first, Rights.NONE);
    }

    private static MessageEvents copied(
            EventKind kind, AccountState before, Change.MessagesCopied it) {
        var first =
                new Place(before.requireMailbox(it.target()).name(), it.uidValidity(), it.first());
        return copied(
                kind, before.requireMailbox(it.source()), it.sourceUids(), first, it.missing());
    }

    /**
     * @param first the place of the first copy; the others have the following UIDs
     * @param missing the rights that the user lacks in the target: the copies lose those flags
     */
    private static MessageEvents copied(
            EventKind kind, MailboxState source, UidSet uids, Place first, Rights missing) {
        return ofStored(
                kind,
                source,
                uids,
                (message, index) -> {
                    var place =
                            new Place(
                                    first.mailbox(), first.uidValidity(), first.uid().plus(index));
                    Flags flags = message.flags().minus(missing.changeable(message.flags()));
                    var copy = new Message(place, message.email(), message.size(), flags);
                    return Optional.of(new AccountEvent.Copied(copy, message.place()));
                });
    }

    /**
     * The events of messages that the mailbox had before the change.
     *
     * @param event gets each message with its index in {@code uids}
     */
    private static MessageEvents ofStored(
            EventKind kind,
            MailboxState mailbox,
            UidSet uids,
            BiFunction<Message, Long, Optional<Detail>> event) {
        Maker maker =
                (offset, limit) -> {
                    List<Optional<Detail>> made = new ArrayList<>();
                    for (Message message : read(mailbox, uids, offset, limit)) {
                        made.add(event.apply(message, offset + made.size()));
                    }
                    return made;
                };
        return new MessageEvents(kind, uids.size(), maker);
    }

    private static List<Message> read(MailboxState mailbox, UidSet uids, long offset, int limit) {
        UidSet fromOffset = uids.highest(uids.size() - offset);
        UidSet beyondLimit = fromOffset.highest(fromOffset.size() - limit);
        return mailbox.messages().select(fromOffset.minus(beyondLimit)).stream()
                .flatMap(SelectedRows::stream)
                .map(row -> message(mailbox, row))
                .toList();
    }

    private static Message message(MailboxState mailbox, MessageRow row) {
        var place = new Place(mailbox.name(), mailbox.uidValidity(), row.uid());
        return new Message(place, row.email(), row.size(), row.flags());
    }
}
