package io.culver.node.feature.past.timeline;

/** Names changes in one log, as the timeline or as {@code account missing} prints them. */
public sealed interface RowName permits RowRange, LossId {
    /** Whether it names mail that was brought back, so that its undo removes mail. */
    boolean mayRemove();
}
