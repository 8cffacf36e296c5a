package io.culver.jmap;

import io.culver.model.Span;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the header Range. RFC 9110 §14.1.2 */
final class ByteRange {
    private static final Pattern RANGE =
            Pattern.compile("(?i)bytes=(?:([0-9]+)-([0-9]+)?|-([0-9]+))");

    private ByteRange() {}

    /**
     * The requested octets of a blob; of length 0 if it has none of them. Absent if the whole blob
     * is to be sent: for several ranges, and for a malformed one. RFC 9110 §14.2
     */
    static Optional<Span> parse(String header, long size) {
        Matcher range = RANGE.matcher(header);
        if (!range.matches()) {
            return Optional.empty();
        }
        if (range.group(3) != null) {
            long length = atMost(size, range.group(3));
            return size == 0 ? Optional.empty() : Optional.of(new Span(size - length, length));
        }
        long first = atMost(size, range.group(1));
        long last = range.group(2) == null ? size : atMost(size, range.group(2));
        return last < first
                ? Optional.empty()
                : Optional.of(new Span(first, Math.min(last + 1, size) - first));
    }

    private static long atMost(long most, String digits) {
        return new BigInteger(digits).min(BigInteger.valueOf(most)).longValue();
    }
}
