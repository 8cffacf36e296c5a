package io.culver.node.feature.bucket.domain;

/** A range of an object, from {@code start} up to but not including {@code end}. */
public record Extent(String object, long start, long end) {
    public int length() {
        return Math.toIntExact(end - start);
    }

    public boolean contains(Extent other) {
        return object.equals(other.object) && start <= other.start && other.end <= end;
    }
}
