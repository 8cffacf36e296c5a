package io.culver.search.index;

import io.culver.search.limits.SearchLimits;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.apache.lucene.util.BytesRef;

/**
 * The triples of adjacent {@link Token}s in a searched text, and the Bloom filter of those in a
 * {@link Piece}. A piece of a table has nearly all short numbers and signs, so its terms would not
 * exclude it from a search for {@code 2026-02-30}. A triple is the middle token with the nearest
 * characters of its neighbours, such as {@code 02-30}.
 */
public final class Triples {
    /**
     * A filter of 4 KiB, which has two bits for each of the about 8,000 triples in {@link
     * SearchLimits#PIECE_CHARS}. One in six other triples seems to be in it.
     */
    private static final int HASH_BITS = 15;

    /** An odd number near 2^64 divided by the golden ratio, which spreads similar hashes. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /** Of each neighbour, in UTF-16 units. */
    private static final int NEAR = 2;

    private final long[] hashes;

    /**
     * @param wanted case-folded
     */
    public Triples(String wanted) {
        LongStream.Builder all = LongStream.builder();
        each(wanted, all);
        this.hashes = all.build().toArray();
    }

    /** The filter of these case-folded texts. */
    static BytesRef filter(List<String> folded) {
        byte[] bits = new byte[(1 << HASH_BITS) / Byte.SIZE];
        LongConsumer add =
                hash -> {
                    set(bits, first(hash));
                    set(bits, second(hash));
                };
        folded.forEach(text -> each(text, add));
        return new BytesRef(bits);
    }

    /** False if the texts of a filter cannot contain the searched one. */
    public boolean mayBeIn(BytesRef filter) {
        for (long hash : hashes) {
            if (!isSet(filter, first(hash)) || !isSet(filter, second(hash))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Leaves out a triple whose neighbour is short and at an end of the text: where the text is
     * found, that token may be longer. So a text has all triples of each of its substrings.
     */
    private static void each(String text, LongConsumer hashes) {
        int before = -1; // where the hashed part of the first token begins
        int middle = -1; // the same for the second one
        for (var token = new TokenCursor(text); token.next(); ) {
            boolean isShort = token.end() - token.start() < NEAR;
            if (before >= 0 && !(isShort && token.end() == text.length())) {
                hashes.accept(hash(text, before, Math.min(token.start() + NEAR, token.end())));
            }
            before = middle;
            middle =
                    isShort && token.start() == 0
                            ? -1
                            : Math.max(token.start(), token.end() - NEAR);
        }
    }

    private static long hash(String text, int from, int to) {
        long hash = 0;
        for (int i = from; i < to; i++) {
            hash = (hash + text.charAt(i)) * SPREAD;
        }
        return hash;
    }

    private static int first(long hash) {
        return (int) (hash >>> (Long.SIZE - HASH_BITS));
    }

    private static int second(long hash) {
        return first(hash << HASH_BITS);
    }

    private static void set(byte[] bits, int bit) {
        bits[bit / Byte.SIZE] |= (byte) (1 << (bit % Byte.SIZE));
    }

    private static boolean isSet(BytesRef bits, int bit) {
        return (bits.bytes[bits.offset + bit / Byte.SIZE] & (1 << (bit % Byte.SIZE))) != 0;
    }
}
