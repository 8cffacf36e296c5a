package io.culver.perf.day;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Collects the {@link Figures} of a day. Thread-safe. */
final class Tally {
    /** A server's texts may name accounts, so their number needs a bound. */
    private static final int MAX_TEXTS = 100;

    private final long begin = System.nanoTime();
    private final Map<Command, Histogram> times = new EnumMap<>(Command.class);
    private final Map<Incident, Long> incidents = new HashMap<>();

    /** Records a command that has just succeeded. */
    void succeeded(Command command, long planned) {
        took(command, System.nanoTime() - planned);
    }

    synchronized void took(Command command, long nanos) {
        Times.record(times.computeIfAbsent(command, _ -> Times.emptyHistogram()), nanos);
    }

    /** Records a setback, unless the end of the day has caused it. */
    void met(Setback setback) {
        if (!Thread.currentThread().isInterrupted()) {
            met(setback.incident());
        }
    }

    void abandoned(Command command) {
        met(new Incident(Incident.Kind.ABANDONED, command.label()));
    }

    synchronized void met(Incident incident) {
        boolean fits = incidents.size() < MAX_TEXTS || incidents.containsKey(incident);
        incidents.merge(
                fits ? incident : new Incident(incident.kind(), "other texts"), 1L, Long::sum);
    }

    synchronized Figures figures() {
        Map<Command, Times> copies = new EnumMap<>(Command.class);
        times.forEach((command, micros) -> copies.put(command, new Times(micros.copy())));
        return new Figures(Duration.ofNanos(System.nanoTime() - begin), copies, incidents);
    }
}
