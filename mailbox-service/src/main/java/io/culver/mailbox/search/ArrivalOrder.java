package io.culver.mailbox.search;

import io.culver.mailbox.domain.IdSet;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Sorts emails by arrival and then by id, without an object for each: that is the order of nearly
 * all queries. For one use.
 */
final class ArrivalOrder {
    /** For each copy. */
    private final long[] emails;

    private final long[] threads;
    private final long[] arrivals;
    private int count;

    ArrivalOrder(List<SelectedRows> copies) {
        emails = new long[copies.stream().mapToInt(it -> it.rows().cardinality()).sum()];
        threads = new long[emails.length];
        arrivals = new long[emails.length];
        copies.forEach(it -> add(it.segment(), it.rows()));
    }

    private void add(Segment segment, BitSet rows) {
        for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
            emails[count] = segment.email(row).value();
            threads[count] = segment.thread(row).value();
            arrivals[count++] = segment.arrival(row);
        }
    }

    /** Each email once, or only the first one of each thread. */
    long[] ids(boolean isReverse, boolean collapsesThreads) {
        int[] order = IntStream.range(0, count).toArray();
        sort(order, new int[count], 0, count);
        long[] distinct = collapsesThreads ? threads : emails;
        var seen = new IdSet();
        long[] ids = new long[count];
        int found = 0;
        for (int i = 0; i < count; i++) {
            int copy = order[isReverse ? count - 1 - i : i];
            if (seen.add(distinct[copy])) {
                ids[found++] = emails[copy];
            }
        }
        return Arrays.copyOf(ids, found);
    }

    private boolean isAfter(int one, int other) {
        return arrivals[one] == arrivals[other]
                ? emails[one] > emails[other]
                : arrivals[one] > arrivals[other];
    }

    /**
     * A merge sort, which is linear for copies that are in order. Java sorts no numbers by a
     * comparator.
     */
    private void sort(int[] order, int[] spare, int from, int to) {
        if (to - from < 2) {
            return;
        }
        int middle = (from + to) >>> 1;
        sort(order, spare, from, middle);
        sort(order, spare, middle, to);
        if (isAfter(order[middle - 1], order[middle])) {
            System.arraycopy(order, from, spare, from, middle - from);
            for (int left = from, right = middle, at = from; left < middle; at++) {
                order[at] =
                        right < to && isAfter(spare[left], order[right])
                                ? order[right++]
                                : spare[left++];
            }
        }
    }
}
