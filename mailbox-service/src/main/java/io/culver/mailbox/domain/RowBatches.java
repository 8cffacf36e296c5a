package io.culver.mailbox.domain;

import io.culver.model.MessageRows;
import java.util.List;

/** Copies selected rows of several segments into batches, one after the other. */
public final class RowBatches {
    private final List<SelectedRows> selected;
    private final int size;
    private long left;

    /** Where the next batch begins: an index into {@link #selected}, and a row of that segment. */
    private int position;

    private int row;

    /** Batches of this size; the last one is smaller. */
    public RowBatches(List<SelectedRows> selected, int size) {
        this.selected = selected;
        this.size = size;
        this.left = selected.stream().mapToLong(it -> it.rows().cardinality()).sum();
    }

    public boolean hasNext() {
        return left > 0;
    }

    /**
     * The next batch; empty if no row is left. Copies ranges of adjacent rows: mostly, these are
     * all.
     */
    public MessageRows next() {
        int count = (int) Math.min(size, left);
        left -= count;
        var batch = new MessageRows.Builder(count);
        while (batch.missing() > 0) {
            SelectedRows from = selected.get(position);
            int first = from.rows().nextSetBit(row);
            if (first < 0) {
                position++;
                row = 0;
            } else {
                row = Math.min(from.rows().nextClearBit(first), first + batch.missing());
                batch.add(from.segment().rows(), first, row);
            }
        }
        return batch.build();
    }
}
