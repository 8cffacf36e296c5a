package io.culver.mailbox.domain;

import io.culver.model.Flags;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The flags of the messages of a {@link Segment}: a list of distinct flag sets, and for each row an
 * index into this list.
 */
public final class FlagColumn {
    private final List<Flags> sets;
    private final short[] indexes;

    FlagColumn(List<Flags> sets, short[] indexes) {
        this.sets = sets;
        this.indexes = indexes;
    }

    /** The distinct flag sets; each is used by at least one row. */
    public List<Flags> sets() {
        return sets;
    }

    /** The indexes of all rows. Nobody may change them. */
    short[] indexes() {
        return indexes;
    }

    /** The row's index into {@link #sets}. */
    public int index(int row) {
        return indexes[row];
    }

    public Flags get(int row) {
        return sets.get(indexes[row]);
    }

    /** The rows whose flags pass the test. Tests each distinct set once. */
    BitSet rowsWhere(Predicate<Flags> test) {
        boolean[] passes = new boolean[sets.size()];
        boolean any = false;
        for (int i = 0; i < passes.length; i++) {
            passes[i] = test.test(sets.get(i));
            any |= passes[i];
        }
        BitSet rows = new BitSet(indexes.length);
        for (int row = 0; any && row < indexes.length; row++) {
            if (passes[indexes[row]]) {
                rows.set(row);
            }
        }
        return rows;
    }

    /** With the change applied to these rows. Sets that are no longer used are dropped. */
    FlagColumn with(BitSet rows, UnaryOperator<Flags> change) {
        List<Flags> both = new ArrayList<>(sets);
        sets.forEach(it -> both.add(change.apply(it)));
        short[] changed = indexes.clone();
        rows.stream().forEach(row -> changed[row] = (short) (changed[row] + sets.size()));
        return renumbered(both, changed);
    }

    FlagColumn only(RemainingRows rest) {
        return renumbered(sets, rest.of(indexes, short[]::new));
    }

    /** Keeps each used set once, in the order of first use. Overwrites the indexes. */
    private static FlagColumn renumbered(List<Flags> sets, short[] indexes) {
        var used = new Builder(0);
        short[] positions = new short[sets.size()];
        Arrays.fill(positions, (short) -1);
        for (int row = 0; row < indexes.length; row++) {
            short index = indexes[row];
            if (positions[index] < 0) {
                positions[index] = used.positions.computeIfAbsent(sets.get(index), used::enter);
            }
            indexes[row] = positions[index];
        }
        return new FlagColumn(List.copyOf(used.sets), indexes);
    }

    /** The number of rows whose flags pass the test. */
    int count(Predicate<Flags> test) {
        int[] passes = new int[sets.size()];
        Arrays.setAll(passes, it -> test.test(sets.get(it)) ? 1 : 0);
        int count = 0;
        for (short index : indexes) {
            count += passes[index];
        }
        return count;
    }

    static final class Builder {
        private final List<Flags> sets = new ArrayList<>();
        private final Map<Flags, Short> positions = new HashMap<>();
        private short[] indexes;
        private int used;
        private Flags last = Flags.NONE;
        private short lastIndex = -1;

        Builder(int expected) {
            indexes = new short[expected];
        }

        @SuppressWarnings("ReferenceEquality") // a fast path; equal flags are found below
        void add(Flags flags) {
            if (used == indexes.length) {
                indexes = Arrays.copyOf(indexes, Math.max(16, used * 2));
            }
            // Adjacent rows mostly have the same flags, and mostly the same object.
            if (lastIndex < 0 || flags != last) {
                lastIndex = positions.computeIfAbsent(flags, this::enter);
                last = flags;
            }
            indexes[used++] = lastIndex;
        }

        /** Adds the flags of all rows, and makes room for a few more. */
        void addAll(FlagColumn from) {
            int needed = used + from.indexes.length + 16;
            indexes = Arrays.copyOf(indexes, Math.max(indexes.length, needed));
            short[] positionOf = new short[from.sets.size()];
            for (int i = 0; i < positionOf.length; i++) {
                positionOf[i] = positions.computeIfAbsent(from.sets.get(i), this::enter);
            }
            for (short index : from.indexes) {
                indexes[used++] = positionOf[index];
            }
        }

        private short enter(Flags flags) {
            sets.add(flags);
            return (short) (sets.size() - 1);
        }

        FlagColumn build() {
            return new FlagColumn(List.copyOf(sets), Arrays.copyOf(indexes, used));
        }
    }
}
