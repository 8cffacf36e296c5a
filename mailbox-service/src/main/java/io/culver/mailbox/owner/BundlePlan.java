package io.culver.mailbox.owner;

import io.culver.mailbox.codec.CheckpointRoot;
import io.culver.mailbox.codec.StoredMailbox.Place;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.limits.CheckpointLimits;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which bundles a checkpoint keeps, and which segments it writes into new ones: those that
 * are in no kept bundle. A bundle is a stored object with several segments. It is dropped when less
 * than half of its segments are in use. Small bundles are dropped, too, when there are too many. So
 * the stored size and the number of objects stay in proportion to what is in use.
 *
 * @param kept bundles of the last checkpoint, in the order of their new indexes
 * @param places of the segments in kept bundles, by {@link Segment#identity}
 * @param newBundles segments to write, by bundle
 */
record BundlePlan(
        List<CheckpointRoot.Bundle> kept,
        Map<Object, Place> places,
        List<List<Segment>> newBundles) {
    static BundlePlan of(InstalledCheckpoint before, List<Segment> segments) {
        int[] used = new int[before.bundles().size()];
        for (Segment segment : segments) {
            Place place = before.places().get(segment.identity());
            if (place != null) {
                used[place.bundle()]++;
            }
        }
        int[] newIndex = new int[used.length];
        List<CheckpointRoot.Bundle> kept = keep(before.bundles(), used, newIndex);
        Map<Object, Place> places = new HashMap<>();
        Packing packing = new Packing();
        for (Segment segment : segments) {
            Place place = before.places().get(segment.identity());
            if (place != null && newIndex[place.bundle()] >= 0) {
                places.put(
                        segment.identity(), new Place(newIndex[place.bundle()], place.position()));
            } else {
                packing.add(segment);
            }
        }
        return new BundlePlan(kept, places, packing.bundles);
    }

    private static List<CheckpointRoot.Bundle> keep(
            List<CheckpointRoot.Bundle> bundles, int[] used, int[] newIndex) {
        int small = 0;
        for (int i = 0; i < used.length; i++) {
            boolean isKept = used[i] > 0 && used[i] * 2 >= bundles.get(i).segments();
            newIndex[i] = isKept ? 0 : -1;
            small += isKept && isSmall(bundles.get(i)) ? 1 : 0;
        }
        List<CheckpointRoot.Bundle> kept = new ArrayList<>();
        for (int i = 0; i < used.length; i++) {
            boolean isOneOfMany = isSmall(bundles.get(i)) && small > CheckpointLimits.SMALL_BUNDLES;
            if (newIndex[i] < 0 || isOneOfMany) {
                newIndex[i] = -1;
            } else {
                newIndex[i] = kept.size();
                kept.add(bundles.get(i));
            }
        }
        return kept;
    }

    private static boolean isSmall(CheckpointRoot.Bundle bundle) {
        return bundle.rows() < CheckpointLimits.BUNDLE_ROWS / 2
                && bundle.segments() < CheckpointLimits.BUNDLE_SEGMENTS / 2;
    }

    /** Distributes segments over new bundles. */
    private static final class Packing {
        private final List<List<Segment>> bundles = new ArrayList<>();
        private int rows;

        void add(Segment segment) {
            boolean isFull =
                    bundles.isEmpty()
                            || rows + segment.count() > CheckpointLimits.BUNDLE_ROWS
                            || bundles.getLast().size() >= CheckpointLimits.BUNDLE_SEGMENTS;
            if (isFull) {
                bundles.add(new ArrayList<>());
                rows = 0;
            }
            bundles.getLast().add(segment);
            rows += segment.count();
        }
    }
}
