package io.culver.node.frame.audit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds lines to those of one day. No line ever makes room for another. Each kind has its own room;
 * when that is used up, further events are counted by their author, and at last by their author's
 * role.
 */
final class DayLines {
    private final List<TrailLine> lines;
    private final Map<AccessTrail.Kind, Integer> octets = new EnumMap<>(AccessTrail.Kind.class);

    /** Events that follow an equal one within this time are not counted. */
    private final Optional<Duration> quiet;

    DayLines(List<TrailLine> stored, Optional<Duration> quiet) {
        this.quiet = quiet;
        lines = new ArrayList<>(stored);
        stored.forEach(it -> octets.merge(it.event().kind(), it.octets(), Integer::sum));
    }

    /** The latest first. */
    List<TrailLine> all() {
        return List.copyOf(lines);
    }

    void add(TrailLine line) {
        if (!place(line, TrailLimits.DETAILED_OCTETS)
                && !place(line.abridgedTo(line.by().name()), TrailLimits.NAMED_OCTETS)) {
            var _ = place(line.abridgedTo(Optional.empty()), Integer.MAX_VALUE);
        }
    }

    /** Counts an event less, in the line in which {@link #add} has counted it. */
    void remove(TrailLine line) {
        Stream.of(line, line.abridgedTo(line.by().name()), line.abridgedTo(Optional.empty()))
                .flatMap(form -> lines.stream().filter(form::repeats))
                .findFirst()
                .ifPresent(it -> {
                    lines.set(lines.indexOf(it), it.withOneLess());
                    lines.removeIf(each -> each.count() == 0);
                });
    }

    /** Returns false if the line is new, and its kind would then exceed the room. */
    private boolean place(TrailLine line, int room) {
        Optional<TrailLine> same = lines.stream().filter(line::repeats).findAny();
        if (same.isPresent()) {
            merge(same.get(), line);
            return true;
        }
        int needed = octets.getOrDefault(line.event().kind(), 0) + line.octets();
        if (needed > room) {
            return false;
        }
        octets.put(line.event().kind(), needed);
        lines.addFirst(line);
        return true;
    }

    private void merge(TrailLine stored, TrailLine line) {
        if (quiet.filter(it -> line.last().isBefore(stored.last().plus(it))).isEmpty()) {
            lines.remove(stored);
            lines.addFirst(stored.plus(line));
        }
    }
}
