package io.culver.mailbox.owner;

import io.culver.mailbox.limits.CheckpointLimits;

/**
 * Bounds on the length of an account's log. Simulations use smaller ones, to see many checkpoints
 * with little mail.
 *
 * @param tailEntries number of entries that may follow a checkpoint before the next one is due
 * @param keptEntries number of entries before a checkpoint that stay in the log, for clients that
 *     resynchronize
 * @param trimmedEntries number of older entries that may accumulate before they are trimmed
 */
public record LogBounds(int tailEntries, int keptEntries, int trimmedEntries) {
    /** The bounds of a running service. */
    public static final LogBounds STANDARD =
            new LogBounds(
                    CheckpointLimits.TAIL_ENTRIES,
                    CheckpointLimits.KEPT_ENTRIES,
                    CheckpointLimits.TRIMMED_ENTRIES);
}
