package io.culver.faults.invariant;

import io.culver.faults.history.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The messages whose removal has begun: by EXPUNGE or MOVE, or by DELETE or RENAME of their
 * mailbox.
 */
final class StartedRemovals implements Invariant {
    private final Map<MessageKey, Event> first = new HashMap<>();
    private final Set<MessageKey> several = new HashSet<>();
    private final Map<String, Event> deleted = new HashMap<>();

    @Override
    public void begun(Event event, Optional<MailboxIncarnation> selected) {
        if (!event.mayHaveHappened()) {
            return;
        }
        switch (event.verb()) {
            case EXPUNGE, MOVE ->
                    selected.ifPresent(mailbox ->
                            event.call()
                                    .uids()
                                    .forEach(uid -> begun(new MessageKey(mailbox, uid), event)));
            case DELETE, RENAME ->
                    deleted.putIfAbsent(event.user() + " " + event.call().mailbox(), event);
            case LOGIN,
                    SYNC,
                    LEARN,
                    APPEND,
                    STORE,
                    FETCH,
                    COPY,
                    SEARCH,
                    NOOP,
                    IDLE,
                    STATUS,
                    LIST,
                    CREATE,
                    JMAP_SET,
                    JMAP_GET,
                    JMAP_CHANGES,
                    FAULT -> {}
        }
    }

    private void begun(MessageKey place, Event event) {
        if (first.putIfAbsent(place, event) != null) {
            several.add(place);
        }
    }

    /** Whether this event is the only one that may have removed the message so far. */
    boolean isOnlyBy(Event event, MessageKey place) {
        return event.equals(first.get(place))
                && !several.contains(place)
                && !isDeleted(place.mailbox());
    }

    /** Whether any removal of the message has begun so far. */
    boolean hasBegun(MessageKey place) {
        return first.containsKey(place) || isDeleted(place.mailbox());
    }

    boolean isDeleted(MailboxIncarnation mailbox) {
        return deleted.containsKey(mailbox.user() + " " + mailbox.name());
    }
}
