package io.culver.mailbox.domain;

import java.util.UUID;

/** Identifies a checkpoint object. Random and never reused. */
public record ObjectId(UUID value) {
    /** The id as two numbers, for checksums. */
    public long[] bits() {
        return new long[] {value.getMostSignificantBits(), value.getLeastSignificantBits()};
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
