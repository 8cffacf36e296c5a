package io.culver.perf.day;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What ended in an interval.
 *
 * @param times of the commands that succeeded, each from its planned start
 */
public record Figures(Duration length, Map<Command, Times> times, Map<Incident, Long> incidents) {
    public static final Figures NONE = new Figures(Duration.ZERO, Map.of(), Map.of());

    public Figures {
        times = Map.copyOf(times);
        incidents = Map.copyOf(incidents);
    }

    public Times of(Command command) {
        return times.getOrDefault(command, Times.NONE);
    }

    /** The times of all planned commands together. */
    public Times all() {
        return times.keySet().stream()
                .filter(Command::isPlanned)
                .map(this::of)
                .reduce(Times.NONE, Times::plus);
    }

    /** The planned commands that succeeded each second. */
    public double perSecond() {
        return length.isZero() ? 0 : all().count() * 1e9 / length.toNanos();
    }

    public long count(Incident.Kind kind) {
        return texts(kind).values().stream().mapToLong(Long::longValue).sum();
    }

    /** How often each text occurred. */
    public SortedMap<String, Long> texts(Incident.Kind kind) {
        SortedMap<String, Long> texts = new TreeMap<>();
        incidents.forEach((incident, count) -> {
            if (incident.kind() == kind) {
                texts.put(incident.text(), count);
            }
        });
        return texts;
    }

    /** All incidents but BYE. */
    public long failures() {
        return count(Incident.Kind.REFUSED)
                + count(Incident.Kind.LOST)
                + count(Incident.Kind.ABANDONED);
    }

    /** The interval since earlier figures of the same day. */
    public Figures since(Figures earlier) {
        Map<Command, Times> newTimes = new HashMap<>();
        times.forEach((command, all) -> newTimes.put(command, all.minus(earlier.of(command))));
        newTimes.values().removeIf(it -> it.count() == 0);
        Map<Incident, Long> newIncidents = new HashMap<>(incidents);
        earlier.incidents.forEach(
                (incident, count) -> newIncidents.merge(incident, -count, Long::sum));
        newIncidents.values().removeIf(count -> count == 0);
        return new Figures(length.minus(earlier.length), newTimes, newIncidents);
    }

    /** Adds the figures of a load that ran at the same time. */
    public Figures beside(Figures other) {
        Map<Command, Times> allTimes = new HashMap<>(times);
        other.times.forEach((command, more) -> allTimes.merge(command, more, Times::plus));
        Map<Incident, Long> allIncidents = new HashMap<>(incidents);
        other.incidents.forEach(
                (incident, count) -> allIncidents.merge(incident, count, Long::sum));
        return new Figures(
                length.compareTo(other.length) < 0 ? other.length : length, allTimes, allIncidents);
    }
}
