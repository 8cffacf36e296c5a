package io.culver.node.frame.api;

import java.util.Optional;

/**
 * What an operation knows of earlier attempts of its task. After an interruption, {@code run} is
 * called again, on any node. Outside of a task there are no earlier attempts, and nothing is kept.
 */
public interface Continuation {
    /** That of a call which is no task. */
    Continuation NONE = new Continuation() {};

    /** Whether an earlier attempt may have done some or all of the work. */
    default boolean isContinued() {
        return false;
    }

    /** The latest progress that was stored. The work may have got further. */
    default <R extends Record> Optional<R> lastProgress(Class<R> type) {
        return Optional.empty();
    }

    /**
     * Stores a resume point, and returns when it is durable. Throws if the task must stop.
     *
     * @param point a public record of at most 64 KiB, whose fields have the types of results
     */
    default void keep(Record point) {}

    /** The latest resume point. */
    default <P extends Record> Optional<P> kept(Class<P> type) {
        return Optional.empty();
    }

    /**
     * Whether another node may soon be continuing the task, so that this one must change nothing
     * more.
     */
    default boolean hasLostClaim() {
        return false;
    }
}
