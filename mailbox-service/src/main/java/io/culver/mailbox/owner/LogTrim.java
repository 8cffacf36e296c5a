package io.culver.mailbox.owner;

import io.culver.mailbox.domain.RecentChanges;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.model.ModSeq;

/**
 * Up to which entry a checkpoint trims the log. Later entries stay, for clients that resynchronize.
 *
 * @param floor entries up to this one are trimmed
 * @param keptOctets size of the entries between the floor and the checkpoint
 */
record LogTrim(ModSeq floor, long keptOctets) {
    /**
     * Trims only when enough entries have accumulated: each trim writes an archive, and small
     * archives must be merged later.
     */
    static LogTrim of(LoadedAccount account, InstalledCheckpoint lastCheckpoint, LogBounds bounds) {
        RecentChanges kept =
                account.history().newest(bounds.keptEntries(), CheckpointLimits.KEPT_OCTETS);
        ModSeq floor = account.head().floor();
        long allOctets = lastCheckpoint.historyOctets() + account.tailOctets();
        boolean isEnough =
                kept.since().value() - floor.value() > bounds.trimmedEntries()
                        || allOctets - kept.octets() > CheckpointLimits.TRIMMED_OCTETS;
        return isEnough && kept.since().isAfter(floor)
                ? new LogTrim(kept.since(), kept.octets())
                : new LogTrim(floor, allOctets);
    }
}
