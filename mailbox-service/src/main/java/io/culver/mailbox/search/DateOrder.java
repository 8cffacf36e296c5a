package io.culver.mailbox.search;

import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.order.MessageKeys;
import io.culver.model.EmailId;
import io.culver.model.Progress;
import io.culver.model.SortKey;
import io.culver.model.SortOrder;
import io.culver.model.Uid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Sorts by the sent date with one number for each message, for mailboxes whose keys are too many to
 * cache.
 */
final class DateOrder {
    /**
     * Dates are cut to this many bits around 1970: beyond the year 9999. The other bits have the
     * message's position.
     */
    private static final int DATE_BITS = 39;

    private static final int POSITION_BITS = Long.SIZE - 1 - DATE_BITS;
    private static final long LATEST = (1L << (DATE_BITS - 1)) - 1;

    /** Messages whose keys are in memory at a time. */
    private static final int WINDOW = 20_000;

    private final boolean isReverse;
    private final Function<List<EmailId>, List<MessageKeys>> keys;
    private final List<EmailId> window = new ArrayList<>();

    /** First the arrivals, which stand in for missing dates. RFC 5256 §2.2 */
    private final long[] numbers;

    private final int[] uids;
    private int count;

    private DateOrder(
            int messages, boolean isReverse, Function<List<EmailId>, List<MessageKeys>> keys) {
        this.isReverse = isReverse;
        this.keys = keys;
        numbers = new long[messages];
        uids = new int[messages];
    }

    static boolean canSort(SortOrder order, long messages) {
        return order.criteria().size() == 1
                && order.criteria().getFirst().key() == SortKey.DATE
                && messages < 1L << POSITION_BITS;
    }

    /** Messages with the same date stay in the order of their UIDs. */
    static List<Uid> sort(
            List<SelectedRows> messages,
            boolean isReverse,
            Function<List<EmailId>, List<MessageKeys>> keys,
            Progress progress) {
        int total = messages.stream().mapToInt(it -> it.rows().cardinality()).sum();
        var order = new DateOrder(total, isReverse, keys);
        for (SelectedRows selected : messages) {
            selected.rows().stream().forEach(row -> order.add(selected.segment(), row));
            if (order.window.size() >= WINDOW) {
                order.readDates();
                progress.at(order.count, total);
            }
        }
        order.readDates();
        Arrays.sort(order.numbers);
        return Arrays.stream(order.numbers).mapToObj(order::uid).toList();
    }

    private void add(Segment segment, int row) {
        window.add(segment.email(row));
        uids[count] = (int) segment.uid(row).value();
        numbers[count++] = segment.arrival(row);
    }

    private void readDates() {
        int position = count - window.size();
        for (MessageKeys read : keys.apply(window)) {
            long date =
                    Math.clamp(
                            read.sent() == MessageKeys.NO_DATE ? numbers[position] : read.sent(),
                            -LATEST,
                            LATEST);
            numbers[position] = (LATEST + (isReverse ? -date : date)) << POSITION_BITS | position;
            position++;
        }
        window.clear();
    }

    private Uid uid(long number) {
        return new Uid(Integer.toUnsignedLong(uids[(int) (number & ((1L << POSITION_BITS) - 1))]));
    }
}
