package io.culver.perf.day;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/** How long commands took, to two significant digits. Immutable. */
public final class Times {
    private static final double MICROS_IN_MILLI = 1000;
    private static final long MAX_MICROS = Duration.ofHours(1).toNanos() / 1000;

    public static final Times NONE = new Times(emptyHistogram());

    private final Histogram micros;

    /** Takes ownership of the histogram. */
    Times(Histogram micros) {
        this.micros = micros;
    }

    static Histogram emptyHistogram() {
        return new Histogram(MAX_MICROS, 2);
    }

    static void record(Histogram micros, long nanos) {
        micros.recordValue(Math.clamp(nanos / 1000, 0, MAX_MICROS));
    }

    public long count() {
        return micros.getTotalCount();
    }

    /** The milliseconds within which this percentage ended, such as 99.9; 0 without commands. */
    public double percentile(double percent) {
        return micros.getValueAtPercentile(percent) / MICROS_IN_MILLI;
    }

    /** In milliseconds. */
    public double max() {
        return percentile(100);
    }

    public Times plus(Times other) {
        Histogram sum = micros.copy();
        sum.add(other.micros);
        return new Times(sum);
    }

    Times minus(Times earlier) {
        Histogram rest = micros.copy();
        rest.subtract(earlier.micros);
        return new Times(rest);
    }

    /** HdrHistogram's compressed form, in Base64. */
    public String encoded() {
        ByteBuffer buffer = ByteBuffer.allocate(micros.getNeededByteBufferCapacity());
        int length = micros.encodeIntoCompressedByteBuffer(buffer);
        return Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), length));
    }

    /**
     * Reads what {@link #encoded} wrote.
     *
     * @throws IllegalArgumentException if the text is something else
     */
    public static Times parse(String encoded) {
        try {
            ByteBuffer buffer = ByteBuffer.wrap(Base64.getDecoder().decode(encoded));
            return NONE.plus(new Times(Histogram.decodeFromCompressedByteBuffer(buffer, 0)));
        } catch (DataFormatException | RuntimeException e) {
            throw new IllegalArgumentException("a histogram is damaged", e);
        }
    }
}
