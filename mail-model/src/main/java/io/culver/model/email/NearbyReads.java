package io.culver.model.email;

import io.culver.model.Span;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Function;

/**
 * Reads spans of one message. After a few short ones, it reads whole blocks and keeps the last of
 * them: a message can have 10,000 small parts, and a call for each would take seconds. For one
 * thread.
 */
public final class NearbyReads {
    /** A chunk of the store. */
    static final int BLOCK = 128 << 10;

    /** Short spans that get a call each. */
    static final int SINGLE_READS = 4;

    private static final int KEPT_BLOCKS = 4;

    private final long size;
    private final Function<Span, byte[]> call;
    private final SequencedMap<Long, byte[]> blocks = new LinkedHashMap<>();
    private int singleReads;

    /** Reads a message of this size by these calls. */
    public NearbyReads(long size, Function<Span, byte[]> call) {
        this.size = size;
        this.call = call;
    }

    /** Whether a span can be read from blocks. */
    public static boolean isShort(Span span) {
        return span.length() <= BLOCK / 4;
    }

    /** The octets of a span within the message. */
    public byte[] read(Span span) {
        if (!isShort(span) || singleReads++ < SINGLE_READS) {
            return call.apply(span);
        }
        var octets = new ByteArrayOutputStream((int) span.length());
        long end = Math.min(span.end(), size);
        for (long start = span.offset() / BLOCK * BLOCK; start < end; start += BLOCK) {
            byte[] block = block(start);
            int from = (int) Math.max(0, span.offset() - start);
            octets.write(
                    block, from, Math.max(0, (int) Math.min(block.length, end - start) - from));
        }
        return octets.toByteArray();
    }

    private byte[] block(long start) {
        byte[] block = blocks.remove(start);
        if (block == null) {
            block = call.apply(new Span(start, Math.min(BLOCK, size - start)));
        }
        blocks.putLast(start, block);
        if (blocks.size() > KEPT_BLOCKS) {
            blocks.pollFirstEntry();
        }
        return block;
    }
}
