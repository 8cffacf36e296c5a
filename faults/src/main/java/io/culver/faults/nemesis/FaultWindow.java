package io.culver.faults.nemesis;

import io.culver.faults.history.Event;
import io.culver.faults.history.Outcome;
import io.culver.faults.history.Verb;
import io.culver.perf.report.Samples;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events around one fault: during it, half a minute before it, and up to half a minute after
 * it, until the next fault begins.
 *
 * @param history the events that ended from half a minute before the fault to a minute and a half
 *     after it, in the order of their ends
 * @param next when the next fault begins
 */
record FaultWindow(Event fault, List<Event> history, long next) {
    private static final long AROUND = Duration.ofSeconds(30).toNanos() / 1_000;
    private static final long PATIENCE = Duration.ofMinutes(1).toNanos() / 1_000;
    private static final double MILLI = 1_000;

    /**
     * A wait that begins within this time counts as an effect of the fault itself, a later one as
     * an effect of the recovery.
     */
    private static final long AT_ONCE = Duration.ofSeconds(5).toNanos() / 1_000;

    static final String HEAD =
            "| Fault | lasted s | ok | no, by code | no answer | after BYE | no greeting"
                    + " | longest gap of a user that began at once, ms | later | p50 / p99 ms before | during | after |";
    static final String LINE = "|---|---|---|---|---|---|---|---|---|---|---|---|";

    /**
     * The window of a fault.
     *
     * @param history the whole history, in the order in which events ended
     * @param next when the next fault begins
     */
    static FaultWindow of(Event fault, List<Event> history, long next) {
        int from = firstAt(fault.begun() - AROUND, history);
        int to = firstAt(fault.ended() + AROUND + PATIENCE, history);
        return new FaultWindow(fault, history.subList(from, to), next);
    }

    /** When the window ends. */
    private long until() {
        return Math.min(next, fault.ended() + AROUND);
    }

    /** The index of the first event that ended at this time or later. */
    private static int firstAt(long time, List<Event> history) {
        int low = 0;
        int high = history.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (history.get(middle).ended() < time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static boolean isOperation(Event event) {
        return switch (event.verb()) {
            case APPEND, STORE, FETCH, EXPUNGE, COPY, MOVE, SEARCH, NOOP, STATUS, LIST -> true;
            case LOGIN,
                    SYNC,
                    LEARN,
                    IDLE,
                    CREATE,
                    DELETE,
                    RENAME,
                    JMAP_SET,
                    JMAP_GET,
                    JMAP_CHANGES,
                    FAULT ->
                    false;
        };
    }

    /** The events that ended during the fault or in the rest of the window. */
    private Stream<Event> affected() {
        return history.stream()
                .filter(event -> event.verb() != Verb.FAULT)
                .filter(event -> event.ended() >= fault.begun() && event.ended() < until());
    }

    long acknowledged() {
        return affected().filter(Event::isOk).count();
    }

    private String refusals() {
        return affected()
                .filter(event -> event.outcome() == Outcome.NO)
                .map(ErrorCodes::code)
                .collect(Collectors.groupingBy(it -> it, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(it -> it.getKey() + " " + it.getValue())
                .collect(Collectors.joining(", "));
    }

    long unavailable() {
        return affected()
                .filter(event -> event.outcome() == Outcome.NO)
                .filter(event -> ErrorCodes.code(event).equals("UNAVAILABLE"))
                .count();
    }

    long unanswered() {
        return affected()
                .filter(event -> event.outcome() == Outcome.INFO)
                .filter(event -> !ErrorCodes.isAfterBye(event) && !ErrorCodes.hasNoGreeting(event))
                .count();
    }

    /** A period in which a user sent commands and none was answered OK. */
    private record Gap(long length, long begun, String user) {
        String text(long since) {
            return String.format(
                    Locale.ROOT,
                    "%.0f (%s, from %+.1f s)",
                    length / MILLI,
                    user,
                    (begun - since) / MILLI / MILLI);
        }
    }

    /** The longest gap of any user, in milliseconds. */
    double longestGap() {
        return gap(fault.begun(), until()).length() / MILLI;
    }

    private Gap gap(long from, long to) {
        Map<String, Long> last = new HashMap<>();
        // When each user sent the first command since the last OK.
        Map<String, Long> firstSent = new HashMap<>();
        Gap longest = new Gap(0, from, "nobody");
        for (Event event : history) {
            if (event.verb() == Verb.FAULT || event.verb() == Verb.IDLE) {
                continue; // the client chooses how long an IDLE lasts
            }
            long first = firstSent.merge(event.user(), event.begun(), Math::min);
            if (!event.isOk()) {
                continue;
            }
            firstSent.remove(event.user());
            Long before = last.put(event.user(), event.ended());
            boolean isLater = event.ended() > fault.begun() && before != null;
            long begun =
                    isLater ? Math.max(Math.max(before, first), fault.begun()) : Long.MAX_VALUE;
            long ended = Math.min(event.ended(), next); // a later gap belongs to the next fault
            if (begun >= from && begun < to && ended - begun > longest.length()) {
                longest = new Gap(ended - begun, begun, event.user());
            }
        }
        return longest;
    }

    /** The durations of operations that began in this period, in milliseconds. */
    private double[] times(long from, long to) {
        return times(history.stream().filter(event -> event.begun() >= from && event.begun() < to));
    }

    /** The durations of the acknowledged operations among these events, in milliseconds. */
    static double[] times(Stream<Event> events) {
        return events.filter(event -> event.isOk() && isOperation(event))
                .mapToDouble(event -> (event.ended() - event.begun()) / MILLI)
                .toArray();
    }

    double[] timesBefore() {
        return times(fault.begun() - AROUND, fault.begun());
    }

    double[] timesDuring() {
        return times(fault.begun(), fault.ended());
    }

    double[] timesAfter() {
        return times(fault.ended(), until());
    }

    /** Formats the median and the 99th percentile. */
    static String percentiles(double[] times) {
        if (times.length == 0) {
            return "–";
        }
        Samples samples = Samples.of(times);
        return String.format(
                Locale.ROOT, "%.0f / %.0f", samples.median(), samples.percentile(0.99));
    }

    String row() {
        return String.format(
                Locale.ROOT,
                "| %s | %.1f | %d | %s | %d | %d | %d | %s | %s | %s | %s | %s |",
                String.join(" ", fault.call().words()),
                (fault.ended() - fault.begun()) / MILLI / MILLI,
                acknowledged(),
                refusals(),
                unanswered(),
                affected().filter(ErrorCodes::isAfterBye).count(),
                affected().filter(ErrorCodes::hasNoGreeting).count(),
                gap(fault.begun(), fault.begun() + AT_ONCE).text(fault.begun()),
                gap(fault.begun() + AT_ONCE, until()).text(fault.begun()),
                percentiles(timesBefore()),
                percentiles(timesDuring()),
                percentiles(timesAfter()));
    }
}
