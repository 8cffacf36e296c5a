package io.culver.faults.invariant;

import io.culver.faults.history.Event;
import io.culver.faults.history.StormCommand;
import io.culver.faults.history.Verb;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * I22: an email is as the last change by JMAP has left it, never half changed and never twice
 * there. A client that applies {@code Email/changes} equals a fresh read. RFC 8620 §5.2, §5.3
 */
final class JmapEmails implements Invariant {
    private final Map<String, Register<String>> emails = new HashMap<>();

    /** For each user, the tokens that the last read had, or that were changed since. */
    private final Map<String, Set<String>> expected = new HashMap<>();

    private final Verdict verdict;

    JmapEmails(Verdict verdict) {
        this.verdict = verdict;
    }

    private Register<String> email(String token) {
        return emails.computeIfAbsent(token, _ -> new Register<>(StormCommand.ABSENT));
    }

    @Override
    public void begun(Event event, Optional<MailboxIncarnation> selected) {
        if (event.verb() == Verb.JMAP_SET) {
            email(event.call().words().getFirst()).write(event, event.call().words().getLast());
        }
    }

    @Override
    public void ended(Observation observation) {
        Event event = observation.event();
        List<String> words = event.call().words();
        if (event.verb() == Verb.JMAP_SET) {
            expected.computeIfAbsent(event.user(), _ -> new HashSet<>()).add(words.getFirst());
        } else if (event.verb() == Verb.JMAP_CHANGES && !words.isEmpty()) {
            verdict.report("I22", "the changes do not lead to the fresh read", event);
        } else if (event.verb() == Verb.JMAP_GET) {
            Map<String, String> read = new HashMap<>();
            for (int i = 0; i < words.size(); i += 2) {
                if (read.put(words.get(i), words.get(i + 1)) != null) {
                    verdict.report("I22", words.get(i) + " was created twice", event);
                }
            }
            Objects.requireNonNullElse(
                            expected.put(event.user(), new HashSet<>(read.keySet())),
                            Set.<String>of())
                    .forEach(it -> read.putIfAbsent(it, StormCommand.ABSENT));
            read.forEach((token, value) ->
                    email(token)
                            .refutes(event, value)
                            .ifPresent(other ->
                                    verdict.report("I22", token + " is " + value, other, event)));
        }
    }
}
