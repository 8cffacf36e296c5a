package io.culver.model;

/**
 * Identifies the immutable content of a message within its account. Copies share it. EMAILID, RFC
 * 8474 §5.1
 */
public record EmailId(long value) {
    public EmailId {
        if (value < 1) {
            throw new IllegalArgumentException("email id out of range: " + value);
        }
    }

    /**
     * Written out: a record's own is slow until it is fully compiled, and each download calls it.
     */
    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EmailId that && value == that.value;
    }
}
