package io.culver.mailbox.domain;

import java.util.BitSet;
import java.util.stream.LongStream;

/**
 * Numbers of emails or threads, without an object for each. A column of 100,000 is searched in well
 * under a millisecond. Not thread-safe.
 */
public final class IdSet {
    /** Most lookups in a small set then end at an empty slot. */
    private static final int LEAST_SLOTS = 1 << 10;

    /** 0 marks an empty slot. */
    private long[] slots = new long[LEAST_SLOTS];

    private int used;
    private boolean hasZero;

    public static IdSet of(LongStream ids) {
        var set = new IdSet();
        ids.forEach(set::add);
        return set;
    }

    /** Returns whether it is new. */
    public boolean add(long id) {
        if (contains(id)) {
            return false;
        }
        if (id == 0) {
            hasZero = true;
            return true;
        }
        slots[slotOf(id)] = id;
        if (++used > slots.length / 2) {
            long[] full = slots;
            slots = new long[4 * full.length];
            for (long it : full) {
                if (it != 0) {
                    slots[slotOf(it)] = it;
                }
            }
        }
        return true;
    }

    public boolean contains(long id) {
        return id == 0 ? hasZero : slots[slotOf(id)] == id;
    }

    BitSet positionsIn(long[] column) {
        var found = new BitSet();
        for (int i = 0; i < column.length; i++) {
            if (contains(column[i])) {
                found.set(i);
            }
        }
        return found;
    }

    private int slotOf(long id) {
        int mask = slots.length - 1;
        int slot = (int) ((id * 0x9E3779B97F4A7C15L) >>> Integer.SIZE) & mask;
        while (slots[slot] != 0 && slots[slot] != id) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }
}
