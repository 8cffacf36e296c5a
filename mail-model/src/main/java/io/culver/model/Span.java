package io.culver.model;

/** A range of octets: {@code length} octets from {@code offset}, which counts from 0. */
public record Span(long offset, long length) {
    public Span {
        if (offset < 0 || length < 0 || length > Long.MAX_VALUE - offset) {
            throw new IllegalArgumentException("span out of range");
        }
    }

    public long end() {
        return offset + length;
    }

    /** The range that begins {@code skipped} octets into this one, cut at its end. */
    public Span slice(long skipped, long most) {
        long start = Math.min(skipped, length);
        return new Span(offset + start, Math.min(most, length - start));
    }
}
