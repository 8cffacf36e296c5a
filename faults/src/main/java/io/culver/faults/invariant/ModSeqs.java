package io.culver.faults.invariant;

import io.culver.faults.history.Event;
import io.culver.faults.history.Verb;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * I8: mod-sequences ascend. The mod-sequence of a message never decreases, and that of a new
 * message is above all that the user's sessions had received before the command that added the
 * message. RFC 7162 §3.1
 */
final class ModSeqs implements Invariant {
    /** A mod-sequence, and the command that showed it. */
    private record Mark(long modSeq, Event event) {}

    private record View(String session, MessageKey place) {}

    private final Map<View, Mark> lastSeenBySession = new HashMap<>();
    private final Map<String, Mark> highestOfUser = new HashMap<>();
    private final IdentityHashMap<Event, Mark> highestAtBegin = new IdentityHashMap<>();
    private final Map<MessageKey, Mark> floorOfMessage = new HashMap<>();
    private final FlagVersions versions;
    private final Verdict verdict;

    ModSeqs(FlagVersions versions, Verdict verdict) {
        this.versions = versions;
        this.verdict = verdict;
    }

    @Override
    public void begun(Event event, Optional<MailboxIncarnation> selected) {
        Mark mark = highestOfUser.get(event.user());
        if (mark != null && AssignedUids.of(event).isPresent()) {
            highestAtBegin.put(event, mark);
        }
    }

    @Override
    public void ended(Observation observation) {
        Event event = observation.event();
        for (ObservedMessage shown : observation.shown()) {
            shown.modSeq().ifPresent(modSeq -> see(shown.place(), modSeq, event));
        }
        event.code("HIGHESTMODSEQ").ifPresent(modSeq -> note(event, Long.parseLong(modSeq)));
        Mark floor = highestAtBegin.remove(event);
        if (floor != null) {
            AssignedUids.of(event).stream()
                    .flatMap(accepted -> accepted.places().stream())
                    .forEach(place -> floorOfMessage.put(place, floor));
        }
        if (event.verb() == Verb.DELETE) {
            lastSeenBySession.keySet().removeIf(view -> isIn(event, view.place().mailbox()));
        }
    }

    private static boolean isIn(Event deletion, MailboxIncarnation mailbox) {
        return mailbox.user().equals(deletion.user())
                && mailbox.name().equals(deletion.call().mailbox());
    }

    private void note(Event event, long modSeq) {
        Mark mark = highestOfUser.get(event.user());
        if (mark == null || mark.modSeq() < modSeq) {
            highestOfUser.put(event.user(), new Mark(modSeq, event));
        }
    }

    private void see(MessageKey place, long modSeq, Event event) {
        Mark last =
                lastSeenBySession.put(new View(event.session(), place), new Mark(modSeq, event));
        if (last != null && last.modSeq() > modSeq) {
            verdict.report("I8", place + " returned to MODSEQ " + modSeq, last.event(), event);
        }
        note(event, modSeq);
    }

    @Override
    public void finished() {
        floorOfMessage.forEach((place, floor) -> {
            var known = versions.of(place);
            if (!known.isEmpty() && known.firstKey() <= floor.modSeq()) {
                verdict.report(
                        "I8",
                        place + " arrived with a MODSEQ that is not above " + floor.modSeq(),
                        floor.event(),
                        known.firstEntry().getValue().event());
            }
        });
    }
}
