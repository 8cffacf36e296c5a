package io.culver.mailbox.owner;

import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.model.ModSeq;

/** Decides when an account needs its next checkpoint. Thread-safe. */
final class CheckpointSchedule {
    private final LogBounds bounds;

    /** Octets that each checkpoint of this account writes, whatever changed; 0 before the first. */
    private volatile long constantOctets;

    /** After a failure: no further attempt before the account reaches this entry. */
    private volatile ModSeq notBefore = ModSeq.ZERO;

    CheckpointSchedule(LogBounds bounds) {
        this.bounds = bounds;
    }

    /**
     * Whether the log since the last checkpoint is too long. With many mailboxes, the log may grow
     * as large as their catalogues, which every checkpoint writes: so the octets written stay in
     * proportion to the octets changed.
     */
    boolean isDue(LoadedAccount account) {
        boolean isLong =
                account.tailEntries() > bounds.tailEntries()
                        || account.tailOctets() > CheckpointLimits.TAIL_OCTETS;
        boolean isWorthIt =
                account.tailOctets() > constantOctets
                        || account.tailEntries() > CheckpointLimits.LONGEST_TAIL_ENTRIES
                        || account.tailOctets() > CheckpointLimits.LONGEST_TAIL_OCTETS;
        return isLong && isWorthIt && !notBefore.isAfter(account.seq());
    }

    /**
     * Records that a checkpoint was installed, and how many octets each checkpoint writes whatever
     * changed.
     */
    void installed(long constant) {
        constantOctets = constant;
    }

    /** Allows no further attempt until some more entries have been committed. */
    void postpone(ModSeq now) {
        notBefore = new ModSeq(now.value() + bounds.tailEntries() / 4);
    }
}
