package io.culver.mailbox.owner;

import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.codec.SegmentDeltaCodec.Changed;
import io.culver.mailbox.codec.StoredMailbox.Place;
import io.culver.mailbox.codec.StoredSegment;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.model.ModSeq;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/**
 * Decides which deltas a checkpoint keeps, and which rows it writes into a new one: all rows of
 * stored segments that changed since the kept deltas. The new delta replaces the latest ones, until
 * the last kept delta is at least twice as large as the new one and few are left. So each row is
 * rewritten only a few times.
 *
 * @param since the new delta contains the changes after this one
 * @param rows in the new delta
 */
record DeltaPlan(List<CheckpointRoot.Delta> kept, ModSeq since, long rows, List<Changed> changes) {
    static DeltaPlan of(
            InstalledCheckpoint before,
            List<CheckpointRoot.Bundle> bundles,
            Map<Object, Place> places,
            List<Segment> segments) {
        List<CheckpointRoot.Delta> kept = new ArrayList<>(before.deltas());
        ModSeq since = before.checkpoint().map(it -> it.seq()).orElse(ModSeq.ZERO);
        List<Changed> changes = changes(since, bundles, places, segments);
        while (!kept.isEmpty()
                && (kept.getLast().rows() < 2 * rows(changes)
                        || kept.size() > CheckpointLimits.DELTAS)) {
            since = kept.removeLast().since();
            changes = changes(since, bundles, places, segments);
        }
        return new DeltaPlan(kept, since, rows(changes), changes);
    }

    private static long rows(List<Changed> changes) {
        return changes.stream().mapToLong(it -> it.rows().cardinality()).sum();
    }

    private static List<Changed> changes(
            ModSeq since,
            List<CheckpointRoot.Bundle> bundles,
            Map<Object, Place> places,
            List<Segment> segments) {
        List<Changed> changes = new ArrayList<>();
        for (Segment segment : segments) {
            Place place = places.get(segment.identity());
            if (place == null || !segment.maxModSeq().isAfter(since)) {
                continue;
            }
            CheckpointRoot.Bundle bundle = bundles.get(place.bundle());
            BitSet rows =
                    segment.changedSince(
                            bundle.writtenAt().isAfter(since) ? bundle.writtenAt() : since);
            if (!rows.isEmpty()) {
                var stored = new StoredSegment(bundle.id(), place.position());
                changes.add(new Changed(stored, segment, rows));
            }
        }
        return changes;
    }

    /** The rows of the new delta, divided into objects. */
    List<List<Changed>> parts() {
        List<List<Changed>> parts = new ArrayList<>();
        long filled = CheckpointLimits.DELTA_ROWS;
        for (Changed it : changes) {
            if (filled >= CheckpointLimits.DELTA_ROWS) {
                parts.add(new ArrayList<>());
                filled = 0;
            }
            parts.getLast().add(it);
            filled += it.rows().cardinality();
        }
        return parts;
    }
}
