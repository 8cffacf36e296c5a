package io.culver.mailbox.store;

import io.culver.model.ModSeq;
import java.util.Comparator;

/**
 * How far a receiver has processed an account's log.
 *
 * @param known the last entry that it has processed whole
 * @param part how far it is within the next entry, in its own measure; zero at the beginning
 */
public record LogPosition(ModSeq known, long part) implements Comparable<LogPosition> {
    private static final Comparator<LogPosition> ORDER =
            Comparator.comparing(LogPosition::known).thenComparingLong(LogPosition::part);

    public static LogPosition after(ModSeq known) {
        return new LogPosition(known, 0);
    }

    /** The earlier one of two positions. */
    public LogPosition min(LogPosition other) {
        return compareTo(other) <= 0 ? this : other;
    }

    @Override
    public int compareTo(LogPosition other) {
        return ORDER.compare(this, other);
    }
}
