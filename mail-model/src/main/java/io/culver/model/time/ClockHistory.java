package io.culver.model.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the clocks of a store's nodes have shown, while the store has run. It does not judge which
 * clock was right. All numbers are milliseconds. ADR 0125
 *
 * @param counted the time for which any node has run
 * @param eras those that ended first come first
 */
public record ClockHistory(long counted, List<Era> eras) {
    /**
     * Clocks that differ by less are the same, and an era may have lasted this much longer than was
     * recorded. It is well below the hour by which purging follows the retention.
     */
    public static final Duration TOLERANCE = Duration.ofMinutes(5);

    /** With more, neighbours are merged, which only delays purging. */
    static final int ERAS = 48;

    private static final long SLACK = TOLERANCE.toMillis();

    /** The first era reaches back to all that was stored before the count began. */
    private static final long ALWAYS = -(1L << 48);

    /**
     * A part of the count in which some clock ran evenly. Eras overlap if the nodes' clocks differ.
     *
     * @param offset the clock's time minus the count
     * @param spread by how much the offset was higher at times, if this is several eras in one
     */
    public record Era(long from, long until, long offset, long spread) {
        private boolean lastsAfter(long count) {
            return until + SLACK >= count;
        }

        /** The earliest time that the clock has shown from this count on. */
        private long earliest(long count) {
            return Math.max(from - SLACK, count) + offset;
        }

        private boolean hasShown(Instant time, long sinceCount) {
            return lastsAfter(sinceCount)
                    && !time.isBefore(Instant.ofEpochMilli(earliest(sinceCount) - SLACK))
                    && !time.isAfter(Instant.ofEpochMilli(until + offset + spread + 2 * SLACK));
        }

        private Era and(Era other) {
            long lowest = Math.min(offset, other.offset);
            long highest = Math.max(offset + spread, other.offset + other.spread);
            return new Era(
                    Math.min(from, other.from),
                    Math.max(until, other.until),
                    lowest,
                    highest - lowest);
        }
    }

    public ClockHistory {
        eras = List.copyOf(eras);
        if (eras.isEmpty()) {
            throw new IllegalArgumentException("a history has at least one era");
        }
    }

    static ClockHistory begin(long time) {
        return new ClockHistory(0, List.of(new Era(ALWAYS, 0, time, 0)));
    }

    /** This history, after a clock has shown a time at a count. */
    ClockHistory with(long count, long time) {
        long offset = time - count;
        List<Era> all = new ArrayList<>(eras);
        Era same =
                eras.reversed().stream()
                        .filter(it -> it.spread == 0 && Math.abs(it.offset - offset) <= SLACK)
                        .findFirst()
                        .orElse(new Era(count, count, offset, 0));
        all.remove(same);
        if (all.size() >= ERAS) {
            mergeTwo(all, count);
        }
        all.add(new Era(same.from, count, same.offset, 0));
        return new ClockHistory(count, all);
    }

    /** Merges the neighbours for which the delay is least, compared with their age. */
    private static void mergeTwo(List<Era> all, long count) {
        Comparator<Integer> byDelay =
                Comparator.comparingDouble(i -> {
                    Era both = all.get(i).and(all.get(i + 1));
                    return (double) both.spread / (count - both.until + SLACK);
                });
        int first = Stream.iterate(0, i -> i + 1).limit(all.size() - 1L).min(byDelay).orElseThrow();
        all.set(first, all.get(first).and(all.remove(first + 1)));
    }

    /** The earliest time that any clock has shown within this age. */
    Instant ago(Duration age) {
        long since = counted - age.toMillis();
        return Instant.ofEpochMilli(
                eras.stream()
                        .filter(it -> it.lastsAfter(since))
                        .mapToLong(it -> it.earliest(since))
                        .min()
                        .orElseThrow());
    }

    /** Whether a clock has shown this time, but none within this age. */
    boolean wasShownOnlyBefore(Duration age, Instant time) {
        long since = counted - age.toMillis();
        return eras.stream().anyMatch(it -> it.hasShown(time, ALWAYS))
                && eras.stream().noneMatch(it -> it.hasShown(time, since));
    }

    /**
     * This history if the clock that was read last is right, and its steps forward were outages.
     * Eras in which a clock was set back stay, as what they have stored is younger than it looks.
     */
    public ClockHistory caughtUp() {
        long right = eras.getLast().offset;
        List<Era> kept = new ArrayList<>();
        for (Era era : eras) {
            boolean wasSetBack =
                    eras.stream()
                            .filter(it -> it.from < era.from && it.offset <= right)
                            .anyMatch(it -> era.offset < it.offset);
            if (wasSetBack) {
                kept.add(era);
            }
        }
        kept.add(new Era(ALWAYS, counted, right, 0));
        return new ClockHistory(counted, kept);
    }

    /**
     * Whether this stored history has the last reading of a later one, but for less than a minute.
     */
    public boolean covers(ClockHistory later) {
        Era last = later.eras.getLast();
        return eras.stream()
                .anyMatch(it ->
                        it.from == last.from
                                && it.offset == last.offset
                                && last.until - it.until < SLACK / 5);
    }

    /** Such as {@code 5000;0,5000,1800000000000,0}. */
    public String text() {
        return eras.stream()
                .map(it -> it.from + "," + it.until + "," + it.offset + "," + it.spread)
                .collect(Collectors.joining(";", counted + ";", ""));
    }

    /** Throws {@link IllegalArgumentException} unless it is a {@link #text}. */
    public static ClockHistory parse(String text) {
        List<String> parts = List.of(text.split(";", -1));
        List<Era> eras = new ArrayList<>();
        for (String era : parts.subList(1, parts.size())) {
            long[] numbers = Stream.of(era.split(",", -1)).mapToLong(Long::parseLong).toArray();
            if (numbers.length != 4) {
                throw new IllegalArgumentException("not an era: " + era);
            }
            eras.add(new Era(numbers[0], numbers[1], numbers[2], numbers[3]));
        }
        return new ClockHistory(Long.parseLong(parts.getFirst()), eras);
    }
}
