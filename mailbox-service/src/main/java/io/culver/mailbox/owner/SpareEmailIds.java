package io.culver.mailbox.owner;

import io.culver.mailbox.limits.MemoryLimits;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EntryHash;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * The unused email ids of evicted owners, for the next owner of each account on this node.
 * Thread-safe. ADR 0009
 *
 * <p>Ids are handed out once, and only to an owner that has found the log at the very entry where
 * the last one left it. That log has their reservation, whatever was restored, moved or promoted
 * meanwhile.
 */
final class SpareEmailIds {
    private final long capacity;

    /** The oldest first. */
    private final SequencedMap<AccountId, Kept> kept = new LinkedHashMap<>();

    private record Kept(EntryHash lastEntry, EmailIds.Spare ids) {}

    /** Keeps as many as fit into this much heap. */
    SpareEmailIds(DataSize heap) {
        capacity =
                Math.max(
                        MemoryLimits.LEAST_SPARE_IDS,
                        heap.octets() / MemoryLimits.SPARE_IDS_OCTETS);
    }

    synchronized void put(AccountId account, EntryHash lastEntry, EmailIds.Spare ids) {
        kept.putLast(account, new Kept(lastEntry, ids));
        if (kept.size() > capacity) {
            kept.pollFirstEntry();
        }
    }

    /** Removes the account's ids, and returns them if they were left at this entry. */
    synchronized Optional<EmailIds.Spare> take(AccountId account, EntryHash found) {
        return Optional.ofNullable(kept.remove(account))
                .filter(it -> it.lastEntry().equals(found))
                .map(Kept::ids);
    }
}
