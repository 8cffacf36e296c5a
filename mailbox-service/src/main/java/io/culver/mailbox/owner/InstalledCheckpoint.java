package io.culver.mailbox.owner;

import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.codec.StoredMailbox.Place;
import io.culver.mailbox.codec.Superseded;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Segment;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The objects of an installed checkpoint, which the next one can reuse.
 *
 * @param checkpoint absent before the first
 * @param previous the checkpoint that this one replaced
 * @param time of the last change in it; absent if unknown
 * @param places of the segments, by {@link Segment#identity}; empty if only the root was read
 */
record InstalledCheckpoint(
        Optional<Checkpoint> checkpoint,
        Optional<Checkpoint> previous,
        List<ObjectId> catalogues,
        List<CheckpointRoot.Bundle> bundles,
        List<CheckpointRoot.Delta> deltas,
        Superseded superseded,
        long historyOctets,
        RetainedPast retained,
        Optional<Instant> time,
        Map<Object, Place> places) {
    static final InstalledCheckpoint NOTHING =
            new InstalledCheckpoint(
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Superseded.NONE,
                    0,
                    RetainedPast.NOTHING,
                    Optional.empty(),
                    Map.of());

    static InstalledCheckpoint of(
            Checkpoint checkpoint, CheckpointRoot root, Map<Object, Place> places) {
        return new InstalledCheckpoint(
                Optional.of(checkpoint),
                root.previous(),
                root.catalogues(),
                root.bundles(),
                root.deltas(),
                root.superseded(),
                root.historyOctets(),
                root.retained(),
                root.window().lastTime(),
                places);
    }

    /**
     * All objects that the checkpoint names, including those of the past and those yet to be
     * deleted.
     */
    Set<ObjectId> named() {
        Set<ObjectId> named = objects();
        named.addAll(superseded.all());
        retained.archives().forEach(it -> named.add(it.id()));
        for (RetainedPast.BaseCheckpoint it : retained.bases()) {
            named.add(it.root());
            named.addAll(it.objects());
        }
        return named;
    }

    /** The objects from which the state is loaded. */
    Set<ObjectId> objects() {
        Set<ObjectId> objects = new HashSet<>(catalogues);
        bundles.forEach(it -> objects.add(it.id()));
        deltas.forEach(it -> objects.addAll(it.parts()));
        checkpoint.ifPresent(it -> objects.add(it.root()));
        return objects;
    }
}
