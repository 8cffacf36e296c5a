package io.culver.mailbox.domain;

import io.culver.model.MessageRow;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The immutable attributes of the messages of a {@link Segment}, column by column. Versions of a
 * segment share the arrays, which are never modified once built.
 */
final class ContentColumns {
    /** The value in {@link #sentDays} of a message whose sent date is unknown. */
    static final int NO_DAY = Integer.MIN_VALUE;

    /** UIDs as unsigned integers. */
    final int[] uids;

    final long[] emails;
    final long[] sizes;

    /** Internal date, in seconds since 1970-01-01T00:00:00Z. */
    final long[] seconds;

    final short[] zoneMinutes;

    /** Date field, in days since 1970-01-01, or {@link #NO_DAY}. */
    final int[] sentDays;

    /** Save date, in seconds since 1970-01-01T00:00:00Z. RFC 8514 */
    final long[] saved;

    final long[] threads;

    ContentColumns(
            int[] uids,
            long[] emails,
            long[] sizes,
            long[] seconds,
            short[] zoneMinutes,
            int[] sentDays,
            long[] saved,
            long[] threads) {
        this.uids = uids;
        this.emails = emails;
        this.sizes = sizes;
        this.seconds = seconds;
        this.zoneMinutes = zoneMinutes;
        this.sentDays = sentDays;
        this.saved = saved;
        this.threads = threads;
    }

    int count() {
        return uids.length;
    }

    ContentColumns only(RemainingRows rest) {
        return new ContentColumns(
                rest.of(uids, int[]::new),
                rest.of(emails, long[]::new),
                rest.of(sizes, long[]::new),
                rest.of(seconds, long[]::new),
                rest.of(zoneMinutes, short[]::new),
                rest.of(sentDays, int[]::new),
                rest.of(saved, long[]::new),
                rest.of(threads, long[]::new));
    }

    long uid(int row) {
        return Integer.toUnsignedLong(uids[row]);
    }

    /** No fewer than the ranges that the UIDs form: each missing UID may begin one. */
    int mostRanges() {
        return count() == 0 ? 0 : (int) Math.min(count(), uid(count() - 1) - uid(0) + 2 - count());
    }

    /** Adds the UIDs range by range, as each SELECT needs them all. */
    void addUidsTo(UidSet.Builder set) {
        if (mostRanges() == 1) {
            set.add(new Uid(uid(0)), new Uid(uid(count() - 1)));
            return;
        }
        int first = 0;
        for (int row = 1; row <= uids.length; row++) {
            if (row == uids.length || uids[row] != uids[row - 1] + 1) {
                set.add(new Uid(uid(first)), new Uid(uid(row - 1)));
                first = row;
            }
        }
    }

    /** The rows whose UIDs are in one of these ascending ranges. */
    BitSet rowsOf(List<UidSet.Range> ranges) {
        BitSet rows = new BitSet(count());
        long last = uid(count() - 1);
        for (int i = firstEndingFrom(uid(0), ranges); i < ranges.size(); i++) {
            UidSet.Range range = ranges.get(i);
            if (range.first().value() > last) {
                break;
            }
            rows.set(rowFrom(range.first().value()), rowFrom(range.last().value() + 1));
        }
        return rows;
    }

    private static int firstEndingFrom(long uid, List<UidSet.Range> ranges) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (ranges.get(middle).last().value() < uid) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The first row with this UID or a higher one, or the number of rows. */
    int rowFrom(long uid) {
        int low = 0;
        int high = uids.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (uid(middle) < uid) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    static final class Builder {
        private static final int ROOM = 16;

        private int used;
        private int[] uids = new int[ROOM];
        private long[] emails = new long[ROOM];
        private long[] sizes = new long[ROOM];
        private long[] seconds = new long[ROOM];
        private short[] zoneMinutes = new short[ROOM];
        private int[] sentDays = new int[ROOM];
        private long[] saved = new long[ROOM];
        private long[] threads = new long[ROOM];

        int count() {
            return used;
        }

        long lastUid() {
            return used == 0 ? 0 : Integer.toUnsignedLong(uids[used - 1]);
        }

        void add(long uid, MessageRow row, int sentDay) {
            begin(uid);
            emails[used] = row.email().value();
            sizes[used] = row.size().octets();
            seconds[used] = row.internalDate().instant().getEpochSecond();
            zoneMinutes[used] = (short) (row.internalDate().zone().getTotalSeconds() / 60);
            sentDays[used] = sentDay;
            saved[used] = row.saved().getEpochSecond();
            threads[used] = row.thread().value();
            used++;
        }

        /** Copies a row, with another UID and save date. */
        void add(long uid, ContentColumns from, int row, long savedAt) {
            begin(uid);
            emails[used] = from.emails[row];
            sizes[used] = from.sizes[row];
            seconds[used] = from.seconds[row];
            zoneMinutes[used] = from.zoneMinutes[row];
            sentDays[used] = from.sentDays[row];
            saved[used] = savedAt;
            threads[used] = from.threads[row];
            used++;
        }

        /** Copies all rows, column by column, and makes room for a few more. */
        void addAll(ContentColumns from) {
            int count = from.count();
            grow(Math.max(uids.length, used + count + ROOM));
            System.arraycopy(from.uids, 0, uids, used, count);
            System.arraycopy(from.emails, 0, emails, used, count);
            System.arraycopy(from.sizes, 0, sizes, used, count);
            System.arraycopy(from.seconds, 0, seconds, used, count);
            System.arraycopy(from.zoneMinutes, 0, zoneMinutes, used, count);
            System.arraycopy(from.sentDays, 0, sentDays, used, count);
            System.arraycopy(from.saved, 0, saved, used, count);
            System.arraycopy(from.threads, 0, threads, used, count);
            used += count;
        }

        private void begin(long uid) {
            if (used == uids.length) {
                grow(used * 2);
            }
            uids[used] = (int) uid;
        }

        private void grow(int length) {
            uids = Arrays.copyOf(uids, length);
            emails = Arrays.copyOf(emails, length);
            sizes = Arrays.copyOf(sizes, length);
            seconds = Arrays.copyOf(seconds, length);
            zoneMinutes = Arrays.copyOf(zoneMinutes, length);
            sentDays = Arrays.copyOf(sentDays, length);
            saved = Arrays.copyOf(saved, length);
            threads = Arrays.copyOf(threads, length);
        }

        ContentColumns build() {
            grow(used);
            return new ContentColumns(
                    uids, emails, sizes, seconds, zoneMinutes, sentDays, saved, threads);
        }
    }
}
