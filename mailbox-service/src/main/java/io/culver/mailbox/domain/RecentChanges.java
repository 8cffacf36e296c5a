package io.culver.mailbox.domain;

import io.culver.mailbox.limits.OriginLimits;
import io.culver.model.Actor;
import io.culver.model.EntryHash;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.Origin;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The most recent changes of an account, without gaps. Immutable.
 *
 * <p>Invariant: the changes have the sequence numbers {@code since + 1} to {@code since + size}.
 *
 * @see MailboxChanges
 */
public final class RecentChanges {
    private final ModSeq since;
    private final ImmutableQueue<Committed> changes;
    private final long octets;

    private RecentChanges(ModSeq since, ImmutableQueue<Committed> changes, long octets) {
        this.since = since;
        this.changes = changes;
        this.octets = octets;
    }

    /**
     * A committed change.
     *
     * @param op the operation id of the request that caused it
     * @param actor who made the request
     * @param octets size of its stored entry
     * @param predecessor hash of the entry before it
     * @param origin what its stored entry records; empty if that only refers to an earlier one
     */
    public record Committed(
            ModSeq seq,
            OpId op,
            Actor actor,
            Change change,
            int octets,
            EntryHash predecessor,
            Optional<OriginRecord> origin) {}

    /** No changes yet; the first one to be added must follow {@code since}. */
    public static RecentChanges beginningAfter(ModSeq since) {
        return new RecentChanges(since, ImmutableQueue.empty(), 0);
    }

    /** The last change that is not included: all later ones are. */
    public ModSeq since() {
        return since;
    }

    /** The last change, or {@link #since} if there is none. */
    public ModSeq upTo() {
        return new ModSeq(since.value() + changes.size());
    }

    public int size() {
        return changes.size();
    }

    /** The size of all entries as stored. */
    public long octets() {
        return octets;
    }

    /** Whether all changes after {@code from} are included. */
    public boolean reachesBackTo(ModSeq from) {
        return !since.isAfter(from);
    }

    /**
     * The changes after {@code from}, oldest first. They must be included: see {@link
     * #reachesBackTo}.
     */
    public List<Committed> changesAfter(ModSeq from) {
        if (!reachesBackTo(from)) {
            throw new IllegalArgumentException("changes after " + from + " are not included");
        }
        long first = Math.min(changes.size(), from.value() - since.value());
        return changes.subList((int) first, changes.size());
    }

    /**
     * How many entries before the next one this origin is recorded; 0 if the next entry must record
     * it itself, as the record is too old or might be dropped before that entry.
     *
     * @param checkpoint the last one. The past is dropped up to checkpoints.
     */
    public int distanceTo(Origin origin, Instant now, ModSeq checkpoint) {
        if (origin instanceof Origin.Unknown) {
            return 0;
        }
        long reach = Math.min(OriginLimits.DISTANCE, upTo().value() - checkpoint.value());
        for (int distance = 1; distance <= Math.min(reach, size()); distance++) {
            Optional<OriginRecord> found = changes.get(size() - distance).origin();
            if (found.isPresent() && found.get().origin().equals(origin)) {
                return found.get().time().isAfter(now.minus(OriginLimits.AGE)) ? distance : 0;
            }
        }
        return 0;
    }

    /** With the next change. */
    public RecentChanges plus(Committed next) {
        if (next.seq().value() != since.value() + changes.size() + 1) {
            throw new IllegalArgumentException(
                    "change " + next.seq() + " does not follow the last one");
        }
        return new RecentChanges(since, changes.plus(next), octets + next.octets());
    }

    /** With all later changes of {@code newer}, which must reach back to {@link #upTo}. */
    public RecentChanges joined(RecentChanges newer) {
        RecentChanges joined = this;
        for (Committed next : newer.changesAfter(upTo())) {
            joined = joined.plus(next);
        }
        return joined;
    }

    /**
     * Keeps the newest changes: at most {@code count}, of at most {@code maxOctets} together, but
     * at least one.
     */
    public RecentChanges newest(int count, long maxOctets) {
        RecentChanges rest = this;
        while (rest.size() > 1 && (rest.size() > count || rest.octets > maxOctets)) {
            rest =
                    new RecentChanges(
                            rest.since.next(),
                            rest.changes.withoutOldest(),
                            rest.octets - rest.changes.get(0).octets());
        }
        return rest;
    }
}
