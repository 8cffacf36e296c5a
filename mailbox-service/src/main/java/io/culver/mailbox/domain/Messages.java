package io.culver.mailbox.domain;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All messages of a mailbox, in {@link Segment}s by ascending UID. Immutable; versions share the
 * segments that did not change.
 *
 * <p>Invariants: no segment is empty, and UIDs ascend within a segment and from one to the next.
 */
public final class Messages {
    public static final Messages NONE = new Messages(List.of());

    static final UidSet ALL = UidSet.of(new Uid(1), new Uid(Uid.MAX));

    /** Adjacent segments with at most this many messages together are joined. */
    private static final int JOINED_ROWS = MailboxLimits.SEGMENT_ROWS / 2;

    private final List<Segment> segments;
    private final long count;
    private final long unseen;
    private final long deleted;
    private final long octets;
    private final long deletedOctets;

    private Messages(List<Segment> segments) {
        this.segments = segments;
        long count = 0;
        long unseen = 0;
        long deleted = 0;
        long octets = 0;
        long deletedOctets = 0;
        for (Segment it : segments) {
            count += it.count();
            unseen += it.unseen();
            deleted += it.deleted();
            octets += it.octets();
            deletedOctets += it.deletedOctets();
        }
        this.count = count;
        this.unseen = unseen;
        this.deleted = deleted;
        this.octets = octets;
        this.deletedOctets = deletedOctets;
    }

    /**
     * The messages of these segments, as read from a checkpoint.
     *
     * @throws IllegalArgumentException if a segment is empty or UIDs do not ascend
     */
    public static Messages of(List<Segment> segments) {
        long last = 0;
        for (Segment segment : segments) {
            if (segment.count() == 0 || segment.contents().uid(0) <= last) {
                throw new IllegalArgumentException("segments are not in order");
            }
            last = segment.contents().uid(segment.count() - 1);
        }
        return segments.isEmpty() ? NONE : new Messages(List.copyOf(segments));
    }

    public List<Segment> segments() {
        return segments;
    }

    public long count() {
        return count;
    }

    public long unseen() {
        return unseen;
    }

    public long deleted() {
        return deleted;
    }

    public long octets() {
        return octets;
    }

    /** The size of the messages with \Deleted. */
    public long deletedOctets() {
        return deletedOctets;
    }

    public UidSet uids() {
        UidSet.Builder uids =
                UidSet.builder(segments.stream().mapToInt(it -> it.contents().mostRanges()).sum());
        segments.forEach(it -> it.contents().addUidsTo(uids));
        return uids.build();
    }

    /**
     * UID ranges in which messages may have been expunged after {@code since}. Each segment
     * remembers only the mod-sequence of its last expunge, so a range extends from the segment
     * before to the one after. If the first segment has lost no message, UIDs below it may have
     * been expunged when the mailbox was last emptied; as that time is not stored, they are
     * included.
     */
    UidSet possiblyExpungedSince(ModSeq since) {
        if (segments.isEmpty()) {
            return UidSet.of(new Uid(1), new Uid(Uid.MAX));
        }
        UidSet.Builder ranges = UidSet.builder();
        Segment first = segments.getFirst();
        if (first.maxExpungeModSeq().equals(ModSeq.ZERO)) {
            ranges.add(new Uid(1), first.uid(0));
        }
        Uid below = new Uid(1);
        for (int i = 0; i < segments.size(); i++) {
            Segment segment = segments.get(i);
            if (segment.maxExpungeModSeq().isAfter(since)) {
                boolean isLast = i + 1 == segments.size();
                ranges.add(below, isLast ? new Uid(Uid.MAX) : segments.get(i + 1).uid(0));
            }
            below = segment.uid(segment.count() - 1);
        }
        return ranges.build();
    }

    public Optional<Uid> firstUnseen() {
        return segments.stream()
                .filter(it -> it.unseen() > 0)
                .findFirst()
                .map(it -> it.uid(it.flags().rowsWhere(Messages::isUnseen).nextSetBit(0)));
    }

    /** The messages with \Seen. */
    UidSet seen() {
        UidSet.Builder seen = UidSet.builder();
        for (Segment segment : segments) {
            BitSet rows = segment.flags().rowsWhere(it -> !isUnseen(it));
            rows.stream().forEach(row -> seen.add(segment.uid(row)));
        }
        return seen.build();
    }

    /** With \Seen on exactly these messages, and the same mod-sequences. */
    Messages withSeen(UidSet uids) {
        List<UidSet.Range> ranges = uids.ranges();
        return new Messages(
                segments.stream().map(it -> it.withSeen(it.contents().rowsOf(ranges))).toList());
    }

    static boolean isUnseen(Flags flags) {
        return !flags.contains(Flag.SEEN);
    }

    /** Those of the contents that a message here has. Visits all messages. */
    public Set<EmailId> withContents(Set<EmailId> emails) {
        Set<EmailId> found = new HashSet<>();
        for (Segment segment : segments) {
            for (int row = 0; row < segment.count(); row++) {
                EmailId email = segment.email(row);
                if (emails.contains(email)) {
                    found.add(email);
                }
            }
        }
        return found;
    }

    /** All messages, by segment. */
    public List<SelectedRows> all() {
        return select(ALL);
    }

    /** The existing messages with these UIDs, by segment; segments without any are left out. */
    public List<SelectedRows> select(UidSet uids) {
        return select(uids, ModSeq.ZERO);
    }

    /** The same, but only messages that changed after {@code since}. */
    public List<SelectedRows> select(UidSet uids, ModSeq since) {
        List<SelectedRows> selected = new ArrayList<>();
        List<UidSet.Range> ranges = uids.ranges();
        if (ranges.isEmpty()) {
            return selected;
        }
        int last = positionOf(ranges.getLast().last());
        for (int i = Math.max(0, positionOf(ranges.getFirst().first())); i <= last; i++) {
            if (!segments.get(i).maxModSeq().isAfter(since)) {
                continue;
            }
            BitSet rows = segments.get(i).contents().rowsOf(ranges);
            segments.get(i).keepChanged(rows, since);
            if (!rows.isEmpty()) {
                selected.add(new SelectedRows(i, segments.get(i), rows));
            }
        }
        return selected;
    }

    /** The index of the last segment that begins at or before this UID, or -1. */
    private int positionOf(Uid uid) {
        int low = 0;
        int high = segments.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (segments.get(middle).contents().uid(0) <= uid.value()) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    static UidSet uidsOf(List<SelectedRows> selected) {
        UidSet.Builder uids = UidSet.builder();
        selected.forEach(it -> it.rows().stream().forEach(row -> uids.add(it.segment().uid(row))));
        return uids.build();
    }

    Messages with(UidSet uids, FlagChange change, ModSeq seq) {
        List<Segment> changed = new ArrayList<>(segments);
        for (SelectedRows it : select(uids)) {
            changed.set(it.position(), it.segment().with(it.rows(), change, seq));
        }
        return new Messages(List.copyOf(changed));
    }

    /** As if all flags had changed, and all absent UIDs were expunged. */
    Messages restamped(ModSeq seq) {
        var nothing = new FlagChange.Add(Flags.NONE);
        return of(
                segments.stream()
                        .map(it -> it.with(it.allRows(), nothing, seq).without(new BitSet(), seq))
                        .toList());
    }

    Messages without(UidSet uids, ModSeq seq) {
        List<Segment> rest = new ArrayList<>(segments);
        for (SelectedRows it : select(uids)) {
            rest.set(it.position(), it.segment().without(it.rows(), seq));
        }
        List<Segment> joined = new ArrayList<>();
        for (Segment segment : rest) {
            if (!joined.isEmpty() && areSmall(joined.getLast(), segment)) {
                joined.add(joined.removeLast().join(segment));
            } else {
                joined.add(segment);
            }
        }
        joined.removeIf(it -> it.count() == 0);
        return joined.isEmpty() ? NONE : new Messages(List.copyOf(joined));
    }

    /**
     * Whether to join two adjacent segments. An empty one is always joined, to keep the
     * mod-sequence of its last expunge.
     */
    private static boolean areSmall(Segment one, Segment next) {
        return one.count() == 0 || next.count() == 0 || one.count() + next.count() <= JOINED_ROWS;
    }

    /** Appends new messages, with ascending UIDs from {@code first} on. */
    Messages plus(List<NewMessage> messages, Uid first, Stamp stamp) {
        Appender appender = new Appender(segments);
        long uid = first.value();
        for (NewMessage message : messages) {
            appender.open().add(message.row(new Uid(uid++), stamp), message.sentDate());
        }
        return appender.build();
    }

    /** Appends copies of messages, with ascending UIDs from {@code first} on. */
    Messages plus(List<SelectedRows> copied, Uid first, Stamp stamp, Keywords keywords) {
        Appender appender = new Appender(segments);
        long uid = first.value();
        for (SelectedRows from : copied) {
            FlagColumn flags = from.segment().flags();
            List<Flags> spelled = flags.sets().stream().map(keywords::spell).toList();
            for (int row : from.rows().stream().toArray()) {
                Flags set = spelled.get(flags.index(row));
                appender.open().add(from.segment(), row, uid++, set, stamp);
            }
        }
        return appender.build();
    }

    /** Appends rows to the last segment until it is full, then to new ones. */
    private static final class Appender {
        private final List<Segment> done;
        private SegmentBuilder open = new SegmentBuilder();

        Appender(List<Segment> segments) {
            done = new ArrayList<>(segments);
            if (!done.isEmpty() && done.getLast().count() < MailboxLimits.SEGMENT_ROWS) {
                open.addAll(done.removeLast());
            }
        }

        SegmentBuilder open() {
            if (open.isFull()) {
                done.add(open.build());
                open = new SegmentBuilder();
            }
            return open;
        }

        Messages build() {
            if (open.count() > 0) {
                done.add(open.build());
            }
            return new Messages(List.copyOf(done));
        }
    }
}
