package io.culver.standalone.backup;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Where backups and restores say what they do. Called by several threads. */
public interface Progress {
    /** A line that is always shown. */
    void step(String line);

    /** A line that is shown now and then. */
    void meanwhile(String line);

    /** Reports the octets that it receives as a part of all. */
    default LongConsumer counting(String what, long all) {
        var sum = new AtomicLong();
        return octets ->
                meanwhile(
                        "%s: %s of %s MiB"
                                .formatted(what, mebibytes(sum.addAndGet(octets)), mebibytes(all)));
    }

    /** Rounds up, so that a small backup does not look empty. */
    private static long mebibytes(long octets) {
        return Math.ceilDiv(octets, 1 << 20);
    }
}
