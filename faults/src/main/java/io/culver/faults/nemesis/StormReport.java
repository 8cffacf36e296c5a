package io.culver.faults.nemesis;

import io.culver.faults.history.Event;
import io.culver.faults.history.Outcome;
import io.culver.faults.history.StormCommand;
import io.culver.faults.history.Verb;
import io.culver.faults.invariant.Verdict;
import io.culver.faults.invariant.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The report of a storm as Markdown: commands, their outcomes, and violations. */
public final class StormReport {
    private final List<Event> history;
    private final List<FaultWindow> windows;
    private final Verdict verdict;

    public StormReport(List<Event> history, Verdict verdict) {
        this.history = history.stream().sorted(Comparator.comparingLong(Event::ended)).toList();
        this.windows = windows(this.history);
        this.verdict = verdict;
    }

    private static List<FaultWindow> windows(List<Event> history) {
        List<Event> faults = history.stream().filter(event -> event.verb() == Verb.FAULT).toList();
        List<FaultWindow> windows = new ArrayList<>();
        for (int i = 0; i < faults.size(); i++) {
            long next = i + 1 < faults.size() ? faults.get(i + 1).begun() : Long.MAX_VALUE;
            windows.add(FaultWindow.of(faults.get(i), history, next));
        }
        return windows;
    }

    /** The number of refused commands by verb and response code. */
    private Map<String, Long> refusals() {
        return history.stream()
                .filter(event -> event.outcome() == Outcome.NO)
                .collect(
                        Collectors.groupingBy(
                                StormReport::refusal, TreeMap::new, Collectors.counting()));
    }

    private static String refusal(Event event) {
        return event.verb() + " " + ErrorCodes.code(event);
    }

    /**
     * The number of commands that were answered OK. IDLE is two events, of which only the second,
     * with the tagged response, is counted.
     */
    long acknowledged() {
        return history.stream().filter(StormReport::isAcknowledged).count();
    }

    private static boolean isAcknowledged(Event event) {
        return event.isOk() && event.verb() != Verb.FAULT && event.verb() != Verb.IDLE;
    }

    /**
     * The number of acknowledged operations that clients chose. Logins and fetches caused by EXISTS
     * are not included.
     */
    private long chosen() {
        return history.stream()
                .filter(StormReport::isAcknowledged)
                .filter(event -> event.verb() != Verb.LOGIN && event.verb() != Verb.LEARN)
                .filter(event -> !event.call().hasWord(StormCommand.NEWS))
                .count();
    }

    /** The main figures, with one row for each kind of fault. */
    public String summary() {
        Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
        for (Event event : history) {
            if (event.verb() != Verb.FAULT) {
                outcomes.merge(event.outcome(), 1, Integer::sum);
            }
        }
        var text = new StringJoiner("\n", "", "\n");
        text.add("- Acknowledged commands: " + acknowledged() + ", chosen: " + chosen());
        text.add(
                "- Operations, p50 / p99 ms: "
                        + FaultWindow.percentiles(FaultWindow.times(history.stream())));
        text.add("- Events by outcome (INFO is no answer): " + outcomes);
        text.add(
                "- Resynchronizations compared with a cold listing: "
                        + verdict.resynchronizations());
        text.add("- Faults: " + windows.size());
        text.add("- Violations: " + verdict.total() + " " + new TreeMap<>(verdict.counts()));
        if (!windows.isEmpty()) {
            text.add("");
            text.add(FaultKind.HEAD);
            text.add(FaultKind.LINE);
            FaultKind.of(windows).forEach(it -> text.add(it.row()));
        }
        return text.toString();
    }

    /** Every fault, the refused commands, and the first violations of each invariant. */
    public String details() {
        Map<Verb, Long> verbs =
                history.stream()
                        .filter(event -> event.verb() != Verb.FAULT)
                        .collect(
                                Collectors.groupingBy(
                                        Event::verb,
                                        () -> new EnumMap<>(Verb.class),
                                        Collectors.counting()));
        var text = new StringJoiner("\n", "", "\n");
        text.add("- Events by command: " + verbs);
        text.add("- NO and BAD: " + refusals());
        if (!windows.isEmpty()) {
            text.add("");
            text.add(FaultWindow.HEAD);
            text.add(FaultWindow.LINE);
            windows.forEach(it -> text.add(it.row()));
        }
        for (Violation violation : verdict.first()) {
            text.add("");
            text.add("    " + violation.text().strip().replace("\n", "\n    "));
        }
        return text.toString();
    }
}
