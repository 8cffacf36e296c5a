package io.culver.imap.extension.notify;

import io.culver.imap.protocol.FetchItem;
import io.culver.imap.store.MailboxNamespace;
import io.culver.model.ListedMailbox;
import io.culver.model.MailboxName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The events that a client requested with NOTIFY. RFC 5465 §5, §6
 *
 * @param selected the events of the selected mailbox, whichever that is
 * @param groups the events of all other mailboxes; an event is announced if any group includes it
 */
record RequestedEvents(OfSelected selected, List<Group> groups) {

    RequestedEvents {
        groups = List.copyOf(groups);
    }

    /**
     * @param isDelayed whether EXPUNGE waits for a command (SELECTED-DELAYED). RFC 5465 §6.1.2
     * @param newMessages the FETCH items to send for new messages
     */
    record OfSelected(
            Set<EventName> events, boolean isDelayed, List<FetchItem.Attribute> newMessages) {

        /**
         * Without SELECTED, the client receives no events of the selected mailbox. RFC 5465 §3.1
         */
        static final OfSelected NOTHING = new OfSelected(Set.of(), true, List.of());

        OfSelected {
            events = Set.copyOf(events);
            newMessages = List.copyOf(newMessages);
        }
    }

    /** {@code event-group} */
    record Group(MailboxFilter mailboxes, Set<EventName> events) {
        Group {
            events = Set.copyOf(events);
        }
    }

    boolean include(EventName event, ListedMailbox mailbox) {
        return groups.stream()
                .anyMatch(it -> it.events().contains(event) && it.mailboxes().includes(mailbox));
    }

    /**
     * The events of mailboxes that others share. Without a name, these are events of subscribed
     * ones.
     *
     * @param subscribed those that the user has subscribed to
     */
    RequestedEvents ofOthers(Set<MailboxName> subscribed) {
        List<Group> concerned = new ArrayList<>();
        for (Group group : groups) {
            switch (group.mailboxes()) {
                case MailboxFilter.All _ -> {}
                case MailboxFilter.Subscribed _ -> {
                    if (!subscribed.isEmpty()) {
                        var named = new MailboxFilter.Named(subscribed);
                        concerned.add(new Group(named, group.events()));
                    }
                }
                case MailboxFilter.Subtree(var tops, _) -> {
                    if (tops.stream().anyMatch(RequestedEvents::isOfOthers)) {
                        concerned.add(group);
                    }
                }
                case MailboxFilter.Named(var names) -> {
                    if (names.stream().anyMatch(RequestedEvents::isOfOthers)) {
                        concerned.add(group);
                    }
                }
            }
        }
        return new RequestedEvents(OfSelected.NOTHING, concerned);
    }

    static boolean isOfOthers(MailboxName name) {
        return MailboxNamespace.of(name) != MailboxNamespace.PERSONAL;
    }

    /** {@code user-event}: belongs to no mailbox, so that the filter of the group is ignored. */
    boolean include(EventName event) {
        return groups.stream().anyMatch(it -> it.events().contains(event));
    }
}
