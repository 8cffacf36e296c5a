package io.culver.node.frame.task;

/**
 * A result that shows how far its work is, for a progress bar. One with the numbers {@code done}
 * and {@code total} need not implement this.
 */
public interface Measurable {
    /** In any unit. The total is 0 while it is unknown. */
    record Share(long done, long total) {}

    Share share();
}
