package io.culver.model;

/**
 * The position of a change in its account's log, which is the mod-sequence of everything that the
 * change touched. 63 bits. RFC 7162 §3.1
 */
public record ModSeq(long value) implements Comparable<ModSeq> {
    /** Before the first change of an account. */
    public static final ModSeq ZERO = new ModSeq(0);

    public ModSeq {
        if (value < 0) {
            throw new IllegalArgumentException("mod-sequence is negative: " + value);
        }
    }

    public ModSeq next() {
        return new ModSeq(value + 1);
    }

    public ModSeq max(ModSeq other) {
        return isAfter(other) ? this : other;
    }

    public boolean isAfter(ModSeq other) {
        return value > other.value;
    }

    @Override
    public int compareTo(ModSeq other) {
        return Long.compare(value, other.value);
    }
}
