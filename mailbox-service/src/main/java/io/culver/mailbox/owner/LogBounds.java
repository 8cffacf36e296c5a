package io.culver.mailbox.owner;

import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.limits.RetentionLimits;

/**
 * Bounds on the length of an account's log. Simulations use smaller ones, to see many checkpoints
 * with little mail.
 *
 * @param tailEntries number of entries that may follow a checkpoint before the next one is due
 * @param keptEntries number of entries before a checkpoint that stay in the log, for clients that
 *     resynchronize
 * @param trimmedEntries number of older entries that may accumulate before they are trimmed
 * @param archives as {@link RetentionLimits#ARCHIVES}
 */
public record LogBounds(int tailEntries, int keptEntries, int trimmedEntries, int archives) {
    /** The bounds of a running service. */
    public static final LogBounds STANDARD =
            new LogBounds(
                    CheckpointLimits.TAIL_ENTRIES,
                    CheckpointLimits.KEPT_ENTRIES,
                    CheckpointLimits.TRIMMED_ENTRIES);

    /** Bounds with the usual number of archives. */
    public LogBounds(int tailEntries, int keptEntries, int trimmedEntries) {
        this(tailEntries, keptEntries, trimmedEntries, RetentionLimits.ARCHIVES);
    }
}
