package io.culver.mailbox.order;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Sorts messages by a text, a few octets at a time: numbers of these octets and the message's
 * position are sorted, then each run of equal ones by its next octets. That is several times as
 * fast as to compare texts, many of which are equal or begin alike.
 */
final class TextOrder {
    private static final int OCTETS = 4;

    /** One more than an octet has: the end of a text comes before all octets. */
    private static final int OCTET_BITS = 9;

    private static final int POSITION_BITS = Long.SIZE - 1 - OCTETS * OCTET_BITS;
    private static final long POSITION = (1L << POSITION_BITS) - 1;
    private static final long ALL_OCTETS = (1L << (OCTETS * OCTET_BITS)) - 1;

    private final byte[][] texts;
    private final boolean isReverse;
    private final long[] order;

    private TextOrder(byte[][] texts, boolean isReverse) {
        this.texts = texts;
        this.isReverse = isReverse;
        order = new long[texts.length];
        Arrays.setAll(order, position -> position);
    }

    /** Messages with equal texts keep their order. There may be up to 2²⁷. */
    static List<Candidate> sort(
            List<Candidate> messages, Function<MessageKeys, byte[]> text, boolean isReverse) {
        byte[][] texts = new byte[messages.size()][];
        Arrays.setAll(texts, position -> text.apply(messages.get(position).keys()));
        var sorting = new TextOrder(texts, isReverse);
        sorting.sort(0, texts.length, 0);
        List<Candidate> sorted = new ArrayList<>(texts.length);
        for (long each : sorting.order) {
            sorted.add(messages.get((int) (each & POSITION)));
        }
        return sorted;
    }

    /**
     * Sorts a run whose texts are equal before {@code depth}. Keys are short, which bounds the
     * calls.
     */
    private void sort(int from, int to, int depth) {
        if (to - from < 2) {
            return;
        }
        int differing = firstDifference(from, to, depth);
        if (differing < 0) {
            return;
        }
        for (int i = from; i < to; i++) {
            order[i] = octets(text(i), differing) << POSITION_BITS | (order[i] & POSITION);
        }
        Arrays.sort(order, from, to);
        int end;
        for (int first = from; first < to; first = end) {
            end = first + 1;
            while (end < to && order[end] >>> POSITION_BITS == order[first] >>> POSITION_BITS) {
                end++;
            }
            sort(first, end, differing + OCTETS);
        }
    }

    /** The first index at which the texts of a run differ; negative if they are equal. */
    private int firstDifference(int from, int to, int depth) {
        byte[] first = text(from);
        int least = Integer.MAX_VALUE;
        for (int i = from + 1; i < to && least > depth; i++) {
            int index = Arrays.mismatch(first, text(i));
            least = index < 0 ? least : Math.min(least, index);
        }
        return least == Integer.MAX_VALUE ? -1 : least;
    }

    private byte[] text(int rank) {
        return texts[(int) (order[rank] & POSITION)];
    }

    private long octets(byte[] text, int from) {
        long octets = 0;
        for (int at = from; at < from + OCTETS; at++) {
            octets = octets << OCTET_BITS | (at < text.length ? 1 + (text[at] & 0xFF) : 0);
        }
        return isReverse ? ALL_OCTETS - octets : octets;
    }
}
