package io.culver.transfer.mailfile.tree;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.MemoryLimitException;
import org.jspecify.annotations.Nullable;

/**
 * The output of a decompressor. Distinguishes damage, which makes all output doubtful, from an
 * early end, before which the output is right. Repeats a failure, so that it never looks like the
 * end.
 */
final class Unpacked extends BlockStream {

    private final InputStream decoder;
    private @Nullable IOException failure;

    /** The compressed data are complete, and something else follows them. */
    static final class Trailing extends IOException {
        private static final long serialVersionUID = 1L;

        Trailing(Throwable cause) {
            super("has other data after its end", cause);
        }
    }

    Unpacked(InputStream decoder) {
        super(decoder);
        this.decoder = decoder;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (failure == null) {
            try {
                return decoder.read(buffer, offset, length);
            } catch (IOException | RuntimeException e) {
                failure = classified(e);
            }
        }
        throw failure;
    }

    static IOException classified(Throwable failure) {
        if (failure instanceof Faults.Changed changed) {
            return changed;
        }
        String text = Faults.text(failure.getMessage(), failure);
        if (Faults.isCut(failure)) {
            return new EOFException();
        }
        if (text.startsWith("Garbage after")) { // Commons Compress has no type for it
            return new Trailing(failure);
        }
        boolean isIntact = failure instanceof MemoryLimitException;
        return isIntact ? new IOException(text, failure) : new Faults.Damage(text);
    }
}
