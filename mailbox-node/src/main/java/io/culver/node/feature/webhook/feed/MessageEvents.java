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
import io.culver.node.feature.webhook.feed.AccountEvent.Detail;
import io.culver.node.feature.webhook.feed.AccountEvent.Message;
import io.culver.node.feature.webhook.feed.AccountEvent.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The events of one kind that a change has, one for each message. There can be millions, so they
 * are made in parts.
 */
record MessageEvents(EventKind kind, long count, Part part) {
    /** Makes the events from an offset on. Absent is that of a message which stays as it was. */
    @FunctionalInterface
    interface Part {
        List<Optional<Detail>> make(long offset, int limit);
    }

    /** The runs of a change, in their order. Reads no message yet. */
    static List<MessageEvents> allOf(
            AccountState before, Change change, Actor actor, Origin origin) {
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
            case Change.InboxEmptied it -> {
                NewMailbox target = it.created().getLast();
                var first = new Place(target.name(), target.uidValidity(), new Uid(1));
                yield List.of(
                        copied(
                                EventKind.MOVED,
                                before.requireMailbox(it.inbox()),
                                it.uids(),
                                first,
                                Rights.NONE));
            }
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
        Part part =
                (offset, limit) -> {
                    List<Optional<Detail>> made = new ArrayList<>();
                    for (int i = (int) offset;
                            i < change.messages().size() && made.size() < limit;
                            i++) {
                        NewMessage it = change.messages().get(i);
                        var place =
                                new Place(mailbox, change.uidValidity(), change.first().plus(i));
                        var message = new Message(place, it.email(), it.size(), it.flags());
                        made.add(
                                Optional.of(
                                        new AccountEvent.Arrived(
                                                message,
                                                isDelivered,
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.empty())));
                    }
                    return made;
                };
        return new MessageEvents(EventKind.ARRIVED, change.messages().size(), part);
    }

    /** What a guest has seen is their own matter, if each user has a \Seen of their own. */
    private static MessageEvents flagged(
            MailboxState mailbox, Change.FlagsChanged it, Actor actor) {
        boolean isOwnSeen = actor instanceof Actor.Guest && mailbox.ownSeen().isPresent();
        FlagChange change = isOwnSeen ? it.change().exceptSeen() : it.change();
        return of(
                EventKind.FLAGGED,
                mailbox,
                it.changed(),
                (message, _) -> {
                    Flags flags = change.applyTo(message.flags());
                    var after =
                            new Message(message.place(), message.email(), message.size(), flags);
                    return flags.equals(message.flags())
                            ? Optional.empty()
                            : Optional.of(new AccountEvent.Flagged(after, message.flags()));
                });
    }

    private static MessageEvents deleted(MailboxState mailbox, UidSet uids) {
        return of(
                EventKind.DELETED,
                mailbox,
                uids,
                (message, _) -> Optional.of(new AccountEvent.Deleted(message)));
    }

    private static MessageEvents copied(
            EventKind kind, AccountState before, Change.MessagesCopied it) {
        var first =
                new Place(before.requireMailbox(it.target()).name(), it.uidValidity(), it.first());
        return copied(
                kind, before.requireMailbox(it.source()), it.sourceUids(), first, it.missing());
    }

    private static MessageEvents copied(
            EventKind kind, MailboxState source, UidSet uids, Place first, Rights missing) {
        return of(
                kind,
                source,
                uids,
                (message, offset) -> {
                    var place =
                            new Place(
                                    first.mailbox(), first.uidValidity(), first.uid().plus(offset));
                    Flags flags = message.flags().minus(missing.changeable(message.flags()));
                    var copy = new Message(place, message.email(), message.size(), flags);
                    return Optional.of(new AccountEvent.Copied(copy, message.place()));
                });
    }

    /** A run of existing messages. The function gets each of them with its offset. */
    private static MessageEvents of(
            EventKind kind,
            MailboxState mailbox,
            UidSet uids,
            BiFunction<Message, Long, Optional<Detail>> event) {
        Part part =
                (offset, limit) -> {
                    UidSet rest = uids.highest(uids.size() - offset);
                    List<MessageRow> rows =
                            mailbox
                                    .messages()
                                    .select(rest.minus(rest.highest(rest.size() - limit)))
                                    .stream()
                                    .flatMap(SelectedRows::stream)
                                    .toList();
                    List<Optional<Detail>> made = new ArrayList<>();
                    for (MessageRow row : rows) {
                        var place = new Place(mailbox.name(), mailbox.uidValidity(), row.uid());
                        made.add(
                                event.apply(
                                        new Message(place, row.email(), row.size(), row.flags()),
                                        offset + made.size()));
                    }
                    return made;
                };
        return new MessageEvents(kind, uids.size(), part);
    }
}
