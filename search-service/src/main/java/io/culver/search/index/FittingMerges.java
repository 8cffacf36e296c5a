package io.culver.search.index;

import java.io.IOException;
import java.util.Collection;
import java.util.function.LongSupplier;
import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;
import org.jspecify.annotations.Nullable;

/**
 * Postpones the merges for which the disk has no room. Lucene proposes them again with the next new
 * segment.
 */
final class FittingMerges extends FilterMergePolicy {
    /** The new segment is written beside the old ones, and once more as a compound file. */
    private static final int COPIES = 2;

    private final LongSupplier room;

    /**
     * Wraps a policy.
     *
     * @param room the octets that indexes may still take
     */
    FittingMerges(MergePolicy proposing, LongSupplier room) {
        super(proposing);
        this.room = room;
    }

    @Override
    public @Nullable MergeSpecification findMerges(
            MergeTrigger trigger, SegmentInfos segments, MergeContext context) throws IOException {
        return fitting(super.findMerges(trigger, segments, context), context);
    }

    @Override
    public @Nullable MergeSpecification findForcedDeletesMerges(
            SegmentInfos segments, MergeContext context) throws IOException {
        return fitting(super.findForcedDeletesMerges(segments, context), context);
    }

    private @Nullable MergeSpecification fitting(
            @Nullable MergeSpecification proposed, MergeContext context) throws IOException {
        if (proposed == null) {
            return null;
        }
        long left = room.getAsLong() - needed(context.getMergingSegments(), context);
        var chosen = new MergeSpecification();
        for (OneMerge merge : proposed.merges) {
            long octets = needed(merge.segments, context);
            if (octets <= left) {
                chosen.add(merge);
                left -= octets;
            }
        }
        return chosen.merges.isEmpty() ? null : chosen;
    }

    private long needed(Collection<SegmentCommitInfo> segments, MergeContext context)
            throws IOException {
        long octets = 0;
        for (SegmentCommitInfo segment : segments) {
            octets += COPIES * size(segment, context);
        }
        return octets;
    }
}
