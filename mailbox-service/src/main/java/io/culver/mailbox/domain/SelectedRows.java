package io.culver.mailbox.domain;

import io.culver.model.Flags;
import io.culver.model.MessageRow;
import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selected rows of one segment.
 *
 * @param position index of the segment in its mailbox
 */
public record SelectedRows(int position, Segment segment, BitSet rows) {
    public Stream<MessageRow> stream() {
        return rows.stream().mapToObj(segment::row);
    }

    /** The rows by descending UID. */
    public Stream<MessageRow> newestFirst() {
        return IntStream.iterate(
                        rows.length() - 1, row -> row >= 0, row -> rows.previousSetBit(row - 1))
                .mapToObj(segment::row);
    }

    /** The same messages, which keep at most twice their own size on the heap. */
    public SelectedRows compact() {
        if (2 * rows.cardinality() >= segment.count()) {
            return this;
        }
        SegmentBuilder only = new SegmentBuilder();
        rows.stream().forEach(row -> only.add(segment, row));
        Segment small = only.build();
        return new SelectedRows(position, small, small.allRows());
    }

    /** The size of these messages. */
    long octets() {
        return segment.octets(rows);
    }

    /** The distinct flag sets of these rows. */
    Stream<Flags> flags() {
        FlagColumn column = segment.flags();
        return rows.stream().map(column::index).distinct().mapToObj(column.sets()::get);
    }
}
