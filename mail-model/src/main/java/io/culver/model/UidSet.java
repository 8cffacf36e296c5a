package io.culver.model;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.RandomAccess;

/**
 * An immutable set of UIDs, stored as ascending ranges that neither touch nor overlap: its cost
 * depends on the number of ranges, not of UIDs. {@code uid-set} RFC 9051 §9
 */
public final class UidSet implements Iterable<Uid> {
    public static final UidSet EMPTY = new UidSet(new long[0]);

    /** The first and last UID of each range, alternating. */
    private final long[] bounds;

    private UidSet(long[] bounds) {
        this.bounds = bounds;
    }

    public static UidSet of(Uid uid) {
        return new UidSet(new long[] {uid.value(), uid.value()});
    }

    public static UidSet of(Uid first, Uid last) {
        return new Builder().add(first, last).build();
    }

    public static UidSet copyOf(Iterable<Uid> uids) {
        Builder all = builder();
        uids.forEach(all::add);
        return all.build();
    }

    public static Builder builder() {
        return new Builder();
    }

    /** A builder with room for this number of ranges. */
    public static Builder builder(int ranges) {
        Builder builder = new Builder();
        builder.bounds = new long[2 * Math.max(ranges, 1)];
        return builder;
    }

    public boolean isEmpty() {
        return bounds.length == 0;
    }

    /** The number of UIDs. */
    public long size() {
        long size = 0;
        for (int i = 0; i < bounds.length; i += 2) {
            size += bounds[i + 1] - bounds[i] + 1;
        }
        return size;
    }

    public int rangeCount() {
        return bounds.length / 2;
    }

    public Optional<Uid> first() {
        return isEmpty() ? Optional.empty() : Optional.of(new Uid(bounds[0]));
    }

    public Optional<Uid> last() {
        return isEmpty() ? Optional.empty() : Optional.of(new Uid(bounds[bounds.length - 1]));
    }

    public boolean contains(Uid uid) {
        int at = Arrays.binarySearch(bounds, uid.value());
        // A hit is a bound; a miss lies inside a range when its insertion point is odd.
        return at >= 0 || (-at - 1) % 2 == 1;
    }

    /** A view, which copies nothing. */
    public List<Range> ranges() {
        return new Ranges();
    }

    /** Passes the ends of each range, in order, without creating objects. */
    public void forEachRange(RangeConsumer each) {
        for (int i = 0; i < bounds.length; i += 2) {
            each.accept(bounds[i], bounds[i + 1]);
        }
    }

    /** Receives the values of the first and the last UID of a range. */
    @FunctionalInterface
    public interface RangeConsumer {
        void accept(long first, long last);
    }

    private final class Ranges extends AbstractList<Range> implements RandomAccess {
        @Override
        public Range get(int index) {
            return new Range(new Uid(bounds[2 * index]), new Uid(bounds[2 * index + 1]));
        }

        @Override
        public int size() {
            return rangeCount();
        }
    }

    /** The index in {@link #bounds} of the first range from {@code from} on that reaches a UID. */
    private int firstReaching(long uid, int from) {
        if (from >= bounds.length || bounds[from + 1] >= uid) {
            return from;
        }
        int low = from / 2 + 1;
        int high = low;
        for (int step = 1; high < rangeCount() && bounds[2 * high + 1] < uid; step *= 2) {
            low = high + 1;
            high = Math.min(high + step, rangeCount());
        }
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (bounds[2 * middle + 1] < uid) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return 2 * low;
    }

    /** The {@code count} highest UIDs of this set. */
    public UidSet highest(long count) {
        Builder highest = new Builder();
        long left = count;
        for (int i = bounds.length - 2; i >= 0 && left > 0; i -= 2) {
            long first = Math.max(bounds[i], bounds[i + 1] - left + 1);
            highest.add(new Uid(first), new Uid(bounds[i + 1]));
            left -= bounds[i + 1] - first + 1;
        }
        return highest.build();
    }

    public UidSet union(UidSet other) {
        if (isEmpty() || other.isEmpty()) {
            return isEmpty() ? other : this;
        }
        Builder union = new Builder();
        int i = 0;
        int j = 0;
        while (i < bounds.length || j < other.bounds.length) {
            boolean mine =
                    j >= other.bounds.length || (i < bounds.length && bounds[i] <= other.bounds[j]);
            if (mine) {
                union.append(bounds[i], bounds[i + 1]);
                i += 2;
            } else {
                union.append(other.bounds[j], other.bounds[j + 1]);
                j += 2;
            }
        }
        return union.build();
    }

    /** Skips ranges by binary search, so a small set is cheap to intersect with a large one. */
    public UidSet intersect(UidSet other) {
        if (other.rangeCount() == 1 && isWithin(other.bounds[0], other.bounds[1])) {
            return this;
        }
        Builder both = new Builder();
        int i = 0;
        int j = 0;
        while (i < bounds.length && j < other.bounds.length) {
            long first = Math.max(bounds[i], other.bounds[j]);
            long last = Math.min(bounds[i + 1], other.bounds[j + 1]);
            if (first <= last) {
                both.append(first, last);
            }
            if (bounds[i + 1] < other.bounds[j + 1]) {
                i = firstReaching(other.bounds[j], i + 2);
            } else {
                j = other.firstReaching(bounds[i], j + 2);
            }
        }
        return both.build();
    }

    private boolean isWithin(long first, long last) {
        return isEmpty() || (first <= bounds[0] && bounds[bounds.length - 1] <= last);
    }

    public UidSet minus(UidSet other) {
        if (other.isEmpty()) {
            return this;
        }
        Builder rest = new Builder();
        int j = 0;
        for (int i = 0; i < bounds.length; i += 2) {
            long first = bounds[i];
            long last = bounds[i + 1];
            j = other.firstReaching(first, j);
            for (int k = j; k < other.bounds.length && other.bounds[k] <= last; k += 2) {
                if (other.bounds[k] > first) {
                    rest.append(first, other.bounds[k] - 1);
                }
                first = other.bounds[k + 1] + 1;
            }
            if (first <= last) {
                rest.append(first, last);
            }
        }
        return rest.build();
    }

    @Override
    public Iterator<Uid> iterator() {
        return new Iterator<>() {
            private int range;
            private long next = bounds.length == 0 ? 0 : bounds[0];

            @Override
            public boolean hasNext() {
                return range < bounds.length;
            }

            @Override
            public Uid next() {
                if (!hasNext()) {
                    throw new NoSuchElementException();
                }
                Uid uid = new Uid(next);
                if (next < bounds[range + 1]) {
                    next++;
                } else {
                    range += 2;
                    next = range < bounds.length ? bounds[range] : 0;
                }
                return uid;
            }
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof UidSet that && Arrays.equals(bounds, that.bounds);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bounds);
    }

    /** The protocol's form: {@code 1:3,7}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < bounds.length; i += 2) {
            text.append(i == 0 ? "" : ",").append(bounds[i]);
            if (bounds[i + 1] > bounds[i]) {
                text.append(':').append(bounds[i + 1]);
            }
        }
        return text.toString();
    }

    /** The UIDs from {@code first} to {@code last}, inclusive. */
    public record Range(Uid first, Uid last) {
        public Range {
            if (first.compareTo(last) > 0) {
                throw new IllegalArgumentException("range runs backwards");
            }
        }
    }

    /** Collects UIDs in any order; fastest when they ascend. */
    public static final class Builder {
        private long[] bounds = new long[16];
        private int used;
        private boolean isSorted = true;

        public Builder add(Uid uid) {
            return append(uid.value(), uid.value());
        }

        /** Adds a range; its ends may come in either order, as in {@code seq-range}. */
        public Builder add(Uid one, Uid other) {
            return append(
                    Math.min(one.value(), other.value()), Math.max(one.value(), other.value()));
        }

        public Builder addAll(UidSet set) {
            for (int i = 0; i < set.bounds.length; i += 2) {
                append(set.bounds[i], set.bounds[i + 1]);
            }
            return this;
        }

        private Builder append(long first, long last) {
            if (used > 0 && isSorted) {
                long lastFirst = bounds[used - 2];
                long lastLast = bounds[used - 1];
                if (first >= lastFirst && first <= lastLast + 1) {
                    bounds[used - 1] = Math.max(lastLast, last);
                    return this;
                }
                isSorted = first > lastLast;
            }
            if (used == bounds.length) {
                bounds = Arrays.copyOf(bounds, used * 2);
            }
            bounds[used++] = first;
            bounds[used++] = last;
            return this;
        }

        public UidSet build() {
            if (used == 0) {
                return EMPTY;
            }
            return isSorted ? new UidSet(Arrays.copyOf(bounds, used)) : sorted();
        }

        private UidSet sorted() {
            List<long[]> ranges = new ArrayList<>(used / 2);
            for (int i = 0; i < used; i += 2) {
                ranges.add(new long[] {bounds[i], bounds[i + 1]});
            }
            ranges.sort((a, b) -> Long.compare(a[0], b[0]));
            Builder inOrder = new Builder();
            ranges.forEach(range -> inOrder.append(range[0], range[1]));
            return inOrder.build();
        }
    }
}
