package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.MessageRow;
import io.culver.model.MessageRows;
import io.culver.model.ModSeq;
import io.culver.model.ThreadId;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * Up to {@link MailboxLimits#SEGMENT_ROWS} messages of a mailbox by ascending UID, stored in
 * columns; rows count from 0. Immutable: changing flags copies two columns and shares the others.
 */
public final class Segment {
    /** The sent day of a message whose Date field is missing or not understood. */
    public static final int NO_DAY = ContentColumns.NO_DAY;

    private final ContentColumns contents;
    private final FlagColumn flags;
    private final long[] modSeqs;
    private final long maxModSeq;
    private final long maxExpungeModSeq;
    private final int unseen;
    private final int deleted;
    private final long octets;
    private final long deletedOctets;

    Segment(ContentColumns contents, FlagColumn flags, long[] modSeqs, long maxExpungeModSeq) {
        this.contents = contents;
        this.flags = flags;
        this.modSeqs = modSeqs;
        long highest = 0;
        for (long it : modSeqs) {
            highest = Math.max(highest, it);
        }
        this.maxModSeq = highest;
        this.maxExpungeModSeq = maxExpungeModSeq;
        this.unseen = flags.count(Messages::isUnseen);
        BitSet deletedRows = flags.rowsWhere(it -> it.contains(Flag.DELETED));
        this.deleted = deletedRows.cardinality();
        long sum = 0;
        for (long it : contents.sizes) {
            sum += it;
        }
        this.octets = sum;
        this.deletedOctets = octets(deletedRows);
    }

    /**
     * A segment that shares these columns.
     *
     * @param rows whose flag sets are all used and differ
     * @param sentDays the dates of the Date fields in days since 1970-01-01, or {@link #NO_DAY}
     */
    public static Segment of(MessageRows rows, int[] sentDays, ModSeq maxExpungeModSeq) {
        return new Segment(
                new ContentColumns(
                        rows.uids(),
                        rows.emails(),
                        rows.sizes(),
                        rows.seconds(),
                        rows.zoneMinutes(),
                        sentDays,
                        rows.savedSeconds(),
                        rows.threads()),
                new FlagColumn(rows.flagSets(), rows.flags()),
                rows.modSeqs(),
                maxExpungeModSeq.value());
    }

    public int count() {
        return contents.count();
    }

    public Uid uid(int row) {
        return new Uid(contents.uid(row));
    }

    public EmailId email(int row) {
        return new EmailId(contents.emails[row]);
    }

    /** The rows of these emails. */
    public BitSet withEmails(IdSet emails) {
        return emails.positionsIn(contents.emails);
    }

    /** The rows of these threads. */
    public BitSet withThreads(IdSet threads) {
        return threads.positionsIn(contents.threads);
    }

    /** Clears the rows that have \Deleted. */
    public void keepUndeleted(BitSet rows) {
        if (deleted > 0) {
            rows.andNot(flags.rowsWhere(it -> it.contains(Flag.DELETED)));
        }
    }

    public FlagColumn flags() {
        return flags;
    }

    public ModSeq modSeq(int row) {
        return new ModSeq(modSeqs[row]);
    }

    public DataSize size(int row) {
        return new DataSize(contents.sizes[row]);
    }

    public InternalDate internalDate(int row) {
        return new InternalDate(
                Instant.ofEpochSecond(contents.seconds[row]),
                ZoneOffset.ofTotalSeconds(contents.zoneMinutes[row] * 60));
    }

    /** The internal date in seconds since 1970-01-01T00:00:00Z. */
    public long arrival(int row) {
        return contents.seconds[row];
    }

    /** The date of the Date field, if the message has one. */
    public Optional<LocalDate> sentDate(int row) {
        int day = contents.sentDays[row];
        return day == ContentColumns.NO_DAY
                ? Optional.empty()
                : Optional.of(LocalDate.ofEpochDay(day));
    }

    /** The save date, to the second. RFC 8514 */
    public Instant saved(int row) {
        return Instant.ofEpochSecond(contents.saved[row]);
    }

    public ThreadId thread(int row) {
        return new ThreadId(contents.threads[row]);
    }

    public MessageRow row(int row) {
        return new MessageRow(
                uid(row),
                email(row),
                thread(row),
                flags.get(row),
                modSeq(row),
                size(row),
                internalDate(row),
                saved(row));
    }

    /** All rows, which share the columns of the segment. */
    MessageRows rows() {
        return new MessageRows(
                contents.uids,
                contents.emails,
                contents.threads,
                flags.indexes(),
                flags.sets(),
                modSeqs,
                contents.sizes,
                contents.seconds,
                contents.zoneMinutes,
                contents.saved);
    }

    /** The highest mod-sequence of its messages. */
    public ModSeq maxModSeq() {
        return new ModSeq(maxModSeq);
    }

    /** Mod-sequence of the last expunge in this segment, or zero. RFC 7162 §3.2.6 */
    public ModSeq maxExpungeModSeq() {
        return new ModSeq(maxExpungeModSeq);
    }

    int unseen() {
        return unseen;
    }

    int deleted() {
        return deleted;
    }

    long octets() {
        return octets;
    }

    long deletedOctets() {
        return deletedOctets;
    }

    /** The size of these messages. */
    final long octets(BitSet rows) {
        return rows.stream().mapToLong(row -> contents.sizes[row]).sum();
    }

    /** Copies the mod-sequences of all rows into {@code target}, from this index on. */
    void copyModSeqs(long[] target, int index) {
        System.arraycopy(modSeqs, 0, target, index, modSeqs.length);
    }

    ContentColumns contents() {
        return contents;
    }

    /** The internal date in its own time zone, in days since 1970-01-01. */
    long arrivalDay(int row) {
        return Math.floorDiv(contents.seconds[row] + contents.zoneMinutes[row] * 60L, 86_400L);
    }

    /** The save date in UTC, in days since 1970-01-01. */
    long savedDay(int row) {
        return Math.floorDiv(contents.saved[row], 86_400L);
    }

    long rawModSeq(int row) {
        return modSeqs[row];
    }

    /**
     * An object shared by all versions of a segment that differ only in flags and mod-sequences.
     */
    public Object identity() {
        return contents;
    }

    /** The rows that changed after {@code since}. */
    public BitSet changedSince(ModSeq since) {
        BitSet rows = allRows();
        keepChanged(rows, since);
        return rows;
    }

    /** A builder for a version of this segment with other flags and mod-sequences. */
    public Marking marking() {
        return new Marking();
    }

    /** Builds a version of the segment with other flags and mod-sequences. */
    public final class Marking {
        private final Flags[] marked = new Flags[count()];
        private final long[] changed = modSeqs.clone();

        private Marking() {
            Arrays.setAll(marked, flags::get);
        }

        /** Sets the flags and mod-sequence of a row. */
        public void mark(int row, Flags set, ModSeq modSeq) {
            marked[row] = set;
            changed[row] = modSeq.value();
        }

        public Segment build() {
            var column = new FlagColumn.Builder(marked.length);
            for (Flags set : marked) {
                column.add(set);
            }
            return new Segment(contents, column.build(), changed, maxExpungeModSeq);
        }
    }

    public BitSet allRows() {
        BitSet all = new BitSet(count());
        all.set(0, count());
        return all;
    }

    /** Clears the rows that did not change after {@code since}. */
    void keepChanged(BitSet rows, ModSeq since) {
        if (since.equals(ModSeq.ZERO)) {
            return;
        }
        for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(row + 1)) {
            rows.set(row, modSeqs[row] > since.value());
        }
    }

    UidSet uids(BitSet rows) {
        UidSet.Builder uids = UidSet.builder();
        rows.stream().forEach(row -> uids.add(uid(row)));
        return uids.build();
    }

    /** The rows whose flags this change would modify. */
    BitSet changing(BitSet rows, FlagChange change) {
        BitSet changing = flags.rowsWhere(it -> !change.applyTo(it).equals(it));
        changing.and(rows);
        return changing;
    }

    Segment with(BitSet rows, FlagChange change, ModSeq seq) {
        long[] changed = modSeqs.clone();
        rows.stream().forEach(row -> changed[row] = seq.value());
        return new Segment(contents, flags.with(rows, change::applyTo), changed, maxExpungeModSeq);
    }

    /** With \Seen on exactly these rows, and the same mod-sequences. */
    Segment withSeen(BitSet rows) {
        BitSet changed = flags.rowsWhere(it -> !Messages.isUnseen(it));
        changed.xor(rows);
        if (changed.isEmpty()) {
            return this;
        }
        Flags seen = Flags.of(Flag.SEEN);
        FlagColumn marked =
                flags.with(changed, it -> Messages.isUnseen(it) ? it.plus(seen) : it.minus(seen));
        return new Segment(contents, marked, modSeqs, maxExpungeModSeq);
    }

    Segment without(BitSet rows, ModSeq seq) {
        var rest = new RemainingRows(rows, count());
        return new Segment(
                contents.only(rest),
                flags.only(rest),
                rest.of(modSeqs, long[]::new),
                Math.max(maxExpungeModSeq, seq.value()));
    }

    /** Joins this segment and the next one of the mailbox. */
    Segment join(Segment next) {
        SegmentBuilder both = new SegmentBuilder();
        both.addAll(this);
        both.addAll(next);
        return both.build();
    }
}
