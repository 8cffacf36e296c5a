package io.culver.mailbox.codec;

import io.culver.mailbox.domain.ObjectId;
import io.culver.model.ModSeq;
import java.time.Instant;
import java.util.List;

/**
 * The past that a checkpoint retains: older checkpoints, and the entries between them.
 *
 * @param bases older checkpoints, oldest first
 * @param archives of entries, oldest first, without a gap up to the log's floor
 * @param swept contents that were expunged up to this change have been deleted
 * @param hidden what {@code swept} would be without a legal hold. The past up to this change is
 *     shown as if it were swept
 * @param lost the value of {@code hidden} after the last sweep that may have deleted mail
 */
public record RetainedPast(
        List<BaseCheckpoint> bases,
        List<Archive> archives,
        ModSeq swept,
        ModSeq hidden,
        ModSeq lost,
        SweepPosition position) {
    public static final RetainedPast NOTHING =
            new RetainedPast(List.of(), List.of(), ModSeq.ZERO, ModSeq.ZERO);

    public RetainedPast {
        bases = List.copyOf(bases);
        archives = List.copyOf(archives);
    }

    /** A past of which no legal hold keeps anything. */
    public RetainedPast(
            List<BaseCheckpoint> bases, List<Archive> archives, ModSeq swept, ModSeq lost) {
        this(bases, archives, swept, swept, lost, SweepPosition.NONE);
    }

    /**
     * Whether at least {@code count} archives have changes that are not hidden. So the answer is
     * the same with and without a legal hold.
     */
    public boolean shows(int count) {
        return archives.size() >= count
                && archives.get(archives.size() - count).last().isAfter(hidden);
    }

    /**
     * An unfinished sweep of the changes up to {@code end}, which has deleted its contents up to an
     * email id.
     */
    public record SweepPosition(ModSeq end, long email) {
        public static final SweepPosition NONE = new SweepPosition(ModSeq.ZERO, 0);
    }

    /**
     * An older checkpoint from which the account can be restored.
     *
     * @param time of the last change in it
     * @param objects to be deleted together with this base, as no later checkpoint uses them
     */
    public record BaseCheckpoint(ModSeq seq, Instant time, ObjectId root, List<ObjectId> objects) {
        public BaseCheckpoint {
            objects = List.copyOf(objects);
        }

        /** Whether this checkpoint may use an object that was written at that change. */
        public boolean isFrom(ModSeq writtenAt) {
            return !writtenAt.isAfter(seq);
        }
    }

    /** An object with {@code count} entries, beginning with {@code first}. */
    public record Archive(ObjectId id, ModSeq first, int count, int octets) {
        /** Sequence number of the last entry. */
        public ModSeq last() {
            return new ModSeq(first.value() + count - 1);
        }
    }
}
