package io.culver.transfer.mailfile.tree;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongSupplier;

/**
 * Limits how much a compressed stream may expand. Without a limit, a file of a few kilobytes could
 * keep an import busy for days.
 */
final class Expansion extends Counted {
    /** Far more than mail can be compressed: a higher ratio means a decompression bomb. */
    private static final int RATIO_MAX = 200;

    /** Up to this size the ratio is not checked: a small mailbox may repeat one text. */
    private static final long ALWAYS_ALLOWED = 64L << 20;

    /** Larger than any account. */
    private static final long OCTETS_MAX = 1L << 40;

    private final LongSupplier packed;

    /**
     * @param packed how many compressed octets have been read so far
     */
    Expansion(InputStream in, LongSupplier packed) {
        super(in);
        this.packed = packed;
    }

    @Override
    void counted() throws IOException {
        if (octets() > OCTETS_MAX) {
            throw new IOException("expands to more than " + (OCTETS_MAX >> 30) + " GiB");
        }
        if (octets() > ALWAYS_ALLOWED && octets() / RATIO_MAX > packed.getAsLong()) {
            throw new IOException("expands to more than " + RATIO_MAX + " times its size");
        }
    }
}
