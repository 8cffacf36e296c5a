package io.culver.transfer.mailfile;

import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message file of Apple Mail: a line with the message's length, the message, and a property list
 * with its flags and the date of receipt.
 *
 * @param begin the offset of the message in the file
 */
record Emlx(long begin, long end, Flags flags, Optional<InternalDate> received) {
    private static final int PROPERTIES_MAX = 1 << 20;

    private static final Pattern LENGTH = Pattern.compile("\\s*(\\d{1,9})[ \\t]*\\r?\\n");

    private static final Pattern PROPERTY =
            Pattern.compile(
                    "<key>(flags|date-received)</key>\\s*<(?:integer|real)>(\\d{1,18})(?:\\.\\d+)?<");

    private static final Map<Long, Flag> FLAGS =
            Map.of(
                    1L,
                    Flag.SEEN,
                    1L << 1,
                    Flag.DELETED,
                    1L << 2,
                    Flag.ANSWERED,
                    1L << 4,
                    Flag.FLAGGED,
                    1L << 6,
                    Flag.DRAFT,
                    1L << 8,
                    Flag.of("$Forwarded"));

    /** The length of the file's first line if it is a number, else 0. */
    static int lengthLine(String beginning) {
        Matcher length = LENGTH.matcher(beginning);
        return length.lookingAt() ? length.end() : 0;
    }

    /**
     * @throws IOException if the file is cut off
     */
    static Emlx parse(MessageBuffer file) throws IOException {
        Matcher length =
                LENGTH.matcher(new String(file.beginning(64), StandardCharsets.ISO_8859_1));
        if (!length.lookingAt()) {
            return new Emlx(0, file.size(), Flags.NONE, Optional.empty());
        }
        long end = length.end() + Long.parseLong(length.group(1));
        if (end > file.size()) {
            throw new IOException(MboxFile.CUT);
        }
        byte[] rest = file.exact(end, Math.min(file.size(), end + PROPERTIES_MAX)).shared();
        String properties = new String(rest, StandardCharsets.UTF_8);
        List<Flag> flags = new ArrayList<>();
        Optional<InternalDate> received = Optional.empty();
        Matcher property = PROPERTY.matcher(properties);
        while (property.find()) {
            long value = Long.parseLong(property.group(2));
            if (property.group(1).equals("flags")) {
                FLAGS.forEach((bit, flag) -> {
                    if ((value & bit) != 0) {
                        flags.add(flag);
                    }
                });
            } else if (value > 0 && value < 0xFFFF_FFFFL) {
                received = Optional.of(InternalDate.of(Instant.ofEpochSecond(value)));
            }
        }
        return new Emlx(length.end(), end, Flags.copyOf(flags), received);
    }
}
