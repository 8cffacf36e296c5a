package io.culver.storage;

import java.util.Optional;

/**
 * How a store in this process finds its disk.
 *
 * @param stoppedBy the error for which it refuses all writes at present
 * @param isFull whether it refuses new mail, as only its reserve is free
 * @param hasFailed whether a write has failed in the last minute
 */
public record WriteCondition(Optional<String> stoppedBy, boolean isFull, boolean hasFailed) {
    public static final WriteCondition SOUND = new WriteCondition(Optional.empty(), false, false);

    public boolean acceptsMail() {
        return stoppedBy.isEmpty() && !isFull;
    }
}
