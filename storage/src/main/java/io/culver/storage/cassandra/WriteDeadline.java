package io.culver.storage.cassandra;

import java.time.Duration;

/**
 * Lets Cassandra refuse a conditional write that reaches it late, as from a node that was paused.
 * The write's own condition cannot do that, as later changes may have brought back the values that
 * it expects. ADR 0110
 *
 * <p>CQL cannot compare with the time. So the write has a further condition that always holds, but
 * whose term divides by zero after the deadline.
 */
public final class WriteDeadline {
    /** From asking the permit to the start of the write. Shorter than the timeout of a request. */
    public static final Duration WINDOW = Duration.ofSeconds(5);

    /** The bound variable: milliseconds by the clock of the coordinator. */
    public static final String VARIABLE = "deadline";

    static final String CLOCK = "SELECT toUnixTimestamp(now()) FROM system.local";

    private static final String FAILS_IF_LATE =
            "(bigint) 1 / ((bigint) :deadline / toUnixTimestamp(now()))";

    private WriteDeadline() {}

    /** The condition, for a table with this column of the type {@code text}. */
    public static String onText(String column) {
        return " AND %s != blobAsText(bigintAsBlob(%s))".formatted(column, FAILS_IF_LATE);
    }

    /** The same for a {@code blob}. No value equals that of a UUID from 1970. */
    public static String onBlob(String column) {
        return " AND %s != timeuuidAsBlob(maxTimeuuid(%s))".formatted(column, FAILS_IF_LATE);
    }
}
