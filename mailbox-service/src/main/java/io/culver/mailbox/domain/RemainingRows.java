package io.culver.mailbox.domain;

import java.util.BitSet;
import java.util.function.IntFunction;

/** The rows of a {@link Segment} of {@code count} messages that stay when some are removed. */
record RemainingRows(BitSet removed, int count) {
    /** Copies them out of an array, range by range. */
    <A> A of(A column, IntFunction<A> arrays) {
        A rest = arrays.apply(count - removed.cardinality());
        int used = 0;
        for (int first = removed.nextClearBit(0); first < count; ) {
            int next = removed.nextSetBit(first);
            int end = next < 0 ? count : next;
            System.arraycopy(column, first, rest, used, end - first);
            used += end - first;
            first = removed.nextClearBit(end);
        }
        return rest;
    }
}
