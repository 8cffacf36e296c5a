package io.culver.mailbox.owner;

import io.culver.mailbox.codec.Superseded;
import io.culver.mailbox.domain.ObjectId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides which objects one checkpoint deletes, and which it leaves to later ones. An object stays
 * until the checkpoint after the one that freed it, as nodes may still read it, and for as long as
 * the store's snapshots need it.
 */
final class ObjectDeletions {
    private final Duration delay;
    private final Instant now;
    private final Instant keptUntil;
    private final Superseded earlier;
    private final boolean hasPast;
    private final List<ObjectId> expired;

    /**
     * @param hasPast whether the new checkpoint retains a past; if not, it may be the account's
     *     last
     * @param expired the objects of the past that it frees
     */
    ObjectDeletions(
            OwnerEnvironment environment,
            InstalledCheckpoint before,
            boolean hasPast,
            List<ObjectId> expired) {
        this.delay = environment.snapshots().deletionDelay();
        this.now = now(environment);
        this.keptUntil = environment.clock().instant().plus(delay);
        this.earlier = before.superseded();
        this.hasPast = hasPast;
        this.expired = List.copyOf(expired);
    }

    /** The time by which objects are due. */
    static Instant now(OwnerEnvironment environment) {
        return environment.steady().nowFor(environment.snapshots().deletionDelay());
    }

    /** What the new root lists, given all objects that it frees. */
    Superseded superseded(List<ObjectId> freed) {
        if (delay.isZero()) {
            return Superseded.of(freed);
        }
        List<Superseded.Group> kept = earlier.kept(now);
        boolean needsCheckpoint = !hasPast && !(kept.isEmpty() && expired.isEmpty());
        return new Superseded(kept, needsCheckpoint).plus(new Superseded.Group(keptUntil, freed));
    }

    /** What to delete once the new checkpoint is installed. */
    List<ObjectId> afterInstall() {
        if (!delay.isZero()) {
            return earlier.due(now);
        }
        List<ObjectId> due = new ArrayList<>(earlier.all());
        if (!hasPast) {
            due.addAll(expired);
        }
        return due;
    }
}
