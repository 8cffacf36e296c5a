package io.culver.mailbox.owner;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.RecentChanges;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.model.EntryHash;
import io.culver.model.ModSeq;
import java.util.List;
import java.util.Optional;

/**
 * An account in memory, at one entry of its log. Immutable.
 *
 * @param state the result of all entries up to {@link #seq}
 * @param history the most recent changes, ending with the entry {@link #seq}
 * @param head of the log at that entry, with the last known checkpoint and floor
 * @param tailOctets approximate size of the entries since the checkpoint
 */
record LoadedAccount(AccountState state, RecentChanges history, Head head, long tailOctets) {
    LoadedAccount {
        if (!head.seq().equals(state.seq())
                || history.since().value() + history.size() != state.seq().value()) {
            throw new IllegalArgumentException("state, history and head are not of one entry");
        }
    }

    ModSeq seq() {
        return state.seq();
    }

    /** The hash of an entry. Absent if it is not in memory, or if there is no such entry. */
    Optional<EntryHash> hashOf(ModSeq entry) {
        if (entry.equals(seq())) {
            return head.hash();
        }
        return entry.isAfter(seq()) || !history.reachesBackTo(entry)
                ? Optional.empty()
                : Optional.of(history.changesAfter(entry).getFirst().predecessor());
    }

    long tailEntries() {
        return seq().value() - head.checkpoint().map(it -> it.seq().value()).orElse(0L);
    }

    /** The account after a commit, with the state and history that result from it. */
    LoadedAccount followedBy(AccountState after, RecentChanges longer, Commit commit, long octets) {
        return new LoadedAccount(
                after,
                longer.newest(
                        CheckpointLimits.REMEMBERED_ENTRIES, CheckpointLimits.REMEMBERED_OCTETS),
                new Head(
                        after.seq(),
                        Optional.of(commit.id()),
                        Optional.of(commit.hash()),
                        head.checkpoint(),
                        head.floor()),
                tailOctets + octets);
    }

    /** The account after entries that were read from the log. */
    LoadedAccount advance(
            AccountState after,
            List<RecentChanges.Committed> changes,
            CommitId last,
            EntryHash hash) {
        RecentChanges longer = history;
        long octets = tailOctets;
        for (RecentChanges.Committed it : changes) {
            longer = longer.plus(it);
            octets += it.octets();
        }
        return new LoadedAccount(
                after,
                longer.newest(
                        CheckpointLimits.REMEMBERED_ENTRIES, CheckpointLimits.REMEMBERED_OCTETS),
                new Head(
                        after.seq(),
                        Optional.of(last),
                        Optional.of(hash),
                        head.checkpoint(),
                        head.floor()),
                octets);
    }

    /** The account with another installed checkpoint. */
    LoadedAccount checkpointed(Optional<Checkpoint> checkpoint, ModSeq floor) {
        if (checkpoint.equals(head.checkpoint())) {
            return this;
        }
        ModSeq from = checkpoint.map(Checkpoint::seq).orElse(ModSeq.ZERO);
        long octets =
                history.reachesBackTo(from)
                        ? history.changesAfter(from).stream()
                                .mapToLong(RecentChanges.Committed::octets)
                                .sum()
                        : tailOctets;
        return new LoadedAccount(state, history, head.with(checkpoint, floor), octets);
    }

    LoadedAccount with(RecentChanges longer) {
        return new LoadedAccount(state, longer, head, tailOctets);
    }
}
