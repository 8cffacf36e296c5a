package io.culver.mailbox.domain;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.Flags;
import io.culver.model.MessageRow;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Optional;

/** Builds a segment from messages in ascending order of UID. */
public final class SegmentBuilder {
    private final ContentColumns.Builder contents = new ContentColumns.Builder();
    private final FlagColumn.Builder flags = new FlagColumn.Builder(16);
    private long[] modSeqs = new long[16];
    private long maxExpungeModSeq;

    public int count() {
        return contents.count();
    }

    public boolean isFull() {
        return count() >= MailboxLimits.SEGMENT_ROWS;
    }

    /** Records that a message was expunged from this segment at this mod-sequence. */
    public SegmentBuilder expungedAt(long modSeq) {
        maxExpungeModSeq = Math.max(maxExpungeModSeq, modSeq);
        return this;
    }

    /**
     * Adds a message.
     *
     * @throws IllegalArgumentException if the UID does not ascend
     */
    public SegmentBuilder add(MessageRow row, Optional<LocalDate> sentDate) {
        contents.add(
                requireAscending(row.uid().value()),
                row,
                sentDate.map(it -> Math.toIntExact(it.toEpochDay())).orElse(ContentColumns.NO_DAY));
        return mark(row.flags(), row.modSeq().value());
    }

    SegmentBuilder add(Segment from, int row) {
        long uid = requireAscending(from.contents().uid(row));
        contents.add(uid, from.contents(), row, from.contents().saved[row]);
        return mark(from.flags().get(row), from.rawModSeq(row));
    }

    /** Adds a copy of a message, with a new UID, flags, mod-sequence and save date. */
    SegmentBuilder add(Segment from, int row, long uid, Flags set, Stamp stamp) {
        long saved = stamp.time().getEpochSecond();
        contents.add(requireAscending(uid), from.contents(), row, saved);
        return mark(set, stamp.seq().value());
    }

    /** Adds all messages. Column by column, as each APPEND copies the last segment. */
    SegmentBuilder addAll(Segment from) {
        if (from.count() > 0) {
            requireAscending(from.contents().uid(0));
        }
        int before = count();
        contents.addAll(from.contents());
        flags.addAll(from.flags());
        modSeqs = Arrays.copyOf(modSeqs, Math.max(modSeqs.length, count() + 16));
        from.copyModSeqs(modSeqs, before);
        return expungedAt(from.maxExpungeModSeq().value());
    }

    @CanIgnoreReturnValue
    private long requireAscending(long uid) {
        if (uid <= contents.lastUid()) {
            throw new IllegalArgumentException("uids do not ascend");
        }
        return uid;
    }

    private SegmentBuilder mark(Flags set, long modSeq) {
        int row = contents.count() - 1;
        if (row == modSeqs.length) {
            modSeqs = Arrays.copyOf(modSeqs, row * 2);
        }
        modSeqs[row] = modSeq;
        flags.add(set);
        return this;
    }

    public Segment build() {
        return new Segment(
                contents.build(), flags.build(), Arrays.copyOf(modSeqs, count()), maxExpungeModSeq);
    }
}
