package io.culver.transfer.mailfile;

import io.culver.mime.HeaderBlock;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.InternalDate;
import io.culver.model.Octets;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The header fields that an export to mbox puts before a message's own header. They hold the flags
 * where other programs look for them. The first field has the number of the others and the length
 * of the message, so that an import can remove them and restore the same octets.
 */
final class CulverFields {
    private static final String NAME = "X-Culver-Export: ";

    private static final Pattern FIRST =
            Pattern.compile(NAME + "fields=(\\d); octets=(\\d{1,9}); date=(\\S+)\r?\n");

    private static final int FIRST_MAX = 128;

    /** Enough for all keywords that a message can have. */
    private static final int FIELDS_MAX = 1 << 16;

    private CulverFields() {}

    /**
     * An exported message without the added fields.
     *
     * @param isWhole whether none of the exported octets are missing
     * @param end where these end in the buffer
     */
    record Exported(Octets octets, Flags flags, InternalDate date, boolean isWhole, long end) {}

    static String of(FoundMessage message, InternalDate date) {
        String seen = message.flags().contains(Flag.SEEN) ? "RO" : "O";
        String marks =
                (message.flags().contains(Flag.ANSWERED) ? "A" : "")
                        + (message.flags().contains(Flag.FLAGGED) ? "F" : "")
                        + (message.flags().contains(Flag.DRAFT) ? "T" : "")
                        + (message.flags().contains(Flag.DELETED) ? "D" : "");
        String keywords = keywords(message.flags());
        String more =
                "Status: "
                        + seen
                        + "\r\n"
                        + (marks.isEmpty() ? "" : "X-Status: " + marks + "\r\n")
                        + (keywords.isEmpty() ? "" : "X-Keywords: " + keywords + "\r\n");
        return NAME
                + "fields="
                + more.lines().count()
                + "; octets="
                + message.octets().size()
                + "; date="
                + date.toOffsetDateTime()
                + "\r\n"
                + more;
    }

    private static String keywords(Flags flags) {
        return flags.stream()
                .filter(flag -> !flag.isSystem())
                .map(Flag::name)
                .collect(Collectors.joining(" "));
    }

    /** Removes the fields; empty if the message has none. */
    static Optional<Exported> remove(MessageBuffer buffer) throws IOException {
        long size = buffer.size();
        Matcher first = FIRST.matcher(text(buffer.beginning(FIRST_MAX)));
        if (!first.lookingAt()) {
            return Optional.empty();
        }
        byte[] octets = buffer.beginning(FIELDS_MAX);
        int from = Math.min(first.end(), octets.length);
        for (int left = Integer.parseInt(first.group(1)); left > 0; left--) {
            while (from < octets.length && octets[from] != '\n') {
                from++;
            }
            from = Math.min(from + 1, octets.length);
        }
        InternalDate date;
        try {
            date = InternalDate.of(OffsetDateTime.parse(first.group(3)));
        } catch (DateTimeException notOurs) {
            return Optional.empty();
        }
        Flags flags = HeaderFlags.ofExport(HeaderBlock.of(Arrays.copyOf(octets, from)));
        int length = Integer.parseInt(first.group(2));
        if (first.group().endsWith("\r\n")) {
            long end = Math.min(from + (long) length, size);
            return Optional.of(
                    new Exported(buffer.exact(from, end), flags, date, end - from == length, end));
        }
        // A program has converted the line ends of the file since the export.
        Octets converted = buffer.withCrLf(from, size);
        boolean isWhole = converted.size() >= length;
        Octets own = isWhole ? Octets.wrap(Arrays.copyOf(converted.shared(), length)) : converted;
        return Optional.of(new Exported(own, flags, date, isWhole, size));
    }

    /** Whether an export was interrupted while it wrote the first field. */
    static boolean isBeginning(MessageBuffer buffer) {
        String text = text(buffer.beginning(FIRST_MAX));
        return buffer.size() < FIRST_MAX
                && (text.startsWith(NAME) || NAME.startsWith(text.strip()));
    }

    private static String text(byte[] octets) {
        return new String(octets, StandardCharsets.ISO_8859_1);
    }
}
