package io.culver.faults.invariant;

import io.culver.faults.history.Event;
import io.culver.faults.history.Verb;
import io.culver.faults.response.Sets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * The UIDs that APPENDUID or COPYUID returned. RFC 4315 §3
 *
 * @param sources the UIDs of the copied messages; empty after APPEND
 */
record AssignedUids(MailboxIncarnation mailbox, List<Long> sources, List<Long> uids) {

    static Optional<AssignedUids> of(Event event) {
        if (!event.isOk()) {
            return Optional.empty();
        }
        return switch (event.verb()) {
            case APPEND ->
                    event.code("APPENDUID").map(text -> of(event, event.call().mailbox(), text));
            case COPY, MOVE ->
                    event.code("COPYUID").map(text -> of(event, event.call().target(), text));
            case LOGIN,
                    SYNC,
                    LEARN,
                    STORE,
                    FETCH,
                    EXPUNGE,
                    SEARCH,
                    NOOP,
                    IDLE,
                    STATUS,
                    LIST,
                    CREATE,
                    DELETE,
                    RENAME,
                    JMAP_SET,
                    JMAP_GET,
                    JMAP_CHANGES,
                    FAULT ->
                    Optional.empty();
        };
    }

    private static AssignedUids of(Event event, String name, String text) {
        String[] parts = text.split(" ", -1);
        var mailbox = new MailboxIncarnation(event.user(), name, Long.parseLong(parts[0]));
        boolean isAppend = event.verb() == Verb.APPEND;
        List<Long> sources = isAppend ? List.of() : Sets.numbers(parts[1]);
        return new AssignedUids(mailbox, sources, Sets.numbers(parts[isAppend ? 1 : 2]));
    }

    List<MessageKey> places() {
        return uids.stream().map(uid -> new MessageKey(mailbox, uid)).toList();
    }

    /** Whether no UID is listed twice and each copy has a source. */
    boolean isOneToOne() {
        boolean isDistinct =
                new HashSet<>(uids).size() == uids.size()
                        && new HashSet<>(sources).size() == sources.size();
        return isDistinct && (sources.isEmpty() || sources.size() == uids.size());
    }

    List<MessageKey> sourcesIn(MailboxIncarnation source) {
        List<MessageKey> places = new ArrayList<>();
        sources.forEach(uid -> places.add(new MessageKey(source, uid)));
        return places;
    }
}
