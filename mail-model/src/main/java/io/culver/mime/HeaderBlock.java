package io.culver.mime;

import io.culver.model.RawText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * The fields of a header in their order. Lines that are not fields are skipped, and fields beyond
 * {@link MimeLimits} are left out. RFC 5322 §2.2
 */
public record HeaderBlock(List<HeaderField> fields) {
    public HeaderBlock {
        fields = List.copyOf(fields);
    }

    /** Parses a header, with or without the blank line that ends it. Never fails. */
    public static HeaderBlock of(byte[] header) {
        return of(header, "");
    }

    /**
     * As {@link #of(byte[])}, but only the fields whose names begin like one of these, in any case.
     */
    public static HeaderBlock of(byte[] header, String... beginnings) {
        return read(header, (start, end) -> isNamedAny(header, start, end, beginnings));
    }

    /** As {@link #of(byte[])}, but only the first field of each of these names, in any case. */
    public static HeaderBlock firstOf(byte[] header, String... names) {
        boolean[] isFound = new boolean[names.length];
        return read(
                header,
                (start, end) -> {
                    for (int i = 0; i < names.length; i++) {
                        if (!isFound[i]
                                && isNamed(header, start, end, names[i])
                                && isColon(header, start + names[i].length(), end)) {
                            isFound[i] = true;
                            return true;
                        }
                    }
                    return false;
                });
    }

    /** Passes on each field's name, and all that follows its colon up to its last line end. */
    public static void forEachAsWritten(byte[] header, BiConsumer<String, RawText> each) {
        Choice visitor =
                (start, end) -> {
                    Optional<HeaderField> field = field(header, start, end);
                    if (field.isPresent()) {
                        each.accept(field.get().name(), valueAsWritten(header, start, end));
                    }
                    return false; // read() only finds the lines of each field, and need keep none
                };
        var _ = read(header, visitor);
    }

    private static RawText valueAsWritten(byte[] header, int start, int end) {
        int from = OctetScan.find(header, start, end, ':') + 1;
        int to = end;
        if (header[end - 1] == '\n') {
            to -= header[end - 2] == '\r' ? 2 : 1;
        }
        int length = Math.min(to - from, MimeLimits.FIELD_OCTETS_MAX);
        return new RawText(new String(header, from, length, StandardCharsets.ISO_8859_1));
    }

    /** Decides by its lines whether a field is parsed. */
    private interface Choice {
        boolean includes(int start, int end);
    }

    private static HeaderBlock read(byte[] header, Choice choice) {
        var fields = new ArrayList<HeaderField>();
        int length = Math.min(header.length, MimeLimits.HEADER_OCTETS_MAX);
        int lines = 0;
        int start = 0;
        while (start < length && lines < MimeLimits.HEADER_LINES_MAX) {
            int end = start;
            do {
                end = endOfLine(header, end, length);
                lines++;
            } while (end < length && isSpace(header[end]) && lines < MimeLimits.HEADER_LINES_MAX);
            if (isBlank(header, start, end)) {
                break;
            }
            if (choice.includes(start, end)) {
                field(header, start, end).ifPresent(fields::add);
            }
            start = end;
        }
        return new HeaderBlock(fields);
    }

    /** The first field of a name, ignoring case. */
    public Optional<HeaderField> first(String name) {
        for (HeaderField field : fields) {
            if (field.isNamed(name)) {
                return Optional.of(field);
            }
        }
        return Optional.empty();
    }

    /** The value of the first field of a name, ignoring case. */
    public Optional<RawText> value(String name) {
        return first(name).map(HeaderField::value);
    }

    /** All fields of a name in their order, ignoring case. */
    public Stream<HeaderField> all(String name) {
        return fields.stream().filter(field -> field.isNamed(name));
    }

    private static boolean isColon(byte[] header, int from, int end) {
        int at = from;
        while (at < end && isSpace(header[at])) { // obs-optional, RFC 5322 §4.5.8
            at++;
        }
        return at < end && header[at] == ':';
    }

    private static boolean isNamedAny(byte[] header, int start, int end, String[] beginnings) {
        for (String beginning : beginnings) {
            if (isNamed(header, start, end, beginning)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isNamed(byte[] header, int start, int end, String beginning) {
        if (end - start < beginning.length()) {
            return false;
        }
        for (int i = 0; i < beginning.length(); i++) {
            if (lowerCase(header[start + i]) != lowerCase(beginning.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static int lowerCase(int ascii) {
        return ascii >= 'A' && ascii <= 'Z' ? ascii - 'A' + 'a' : ascii;
    }

    private static Optional<HeaderField> field(byte[] header, int start, int end) {
        int colon = start;
        while (colon < end && isNameOctet(header[colon])) {
            colon++;
        }
        int nameEnd = colon;
        while (colon < end && isSpace(header[colon])) { // obs-optional, RFC 5322 §4.5.8
            colon++;
        }
        boolean isField = colon < end && header[colon] == ':';
        int nameLength = nameEnd - start;
        if (!isField || nameLength == 0 || nameLength > MimeLimits.FIELD_NAME_OCTETS_MAX) {
            return Optional.empty();
        }
        String name = new String(header, start, nameLength, StandardCharsets.US_ASCII);
        return Optional.of(new HeaderField(name, unfold(header, colon + 1, end)));
    }

    private static RawText unfold(byte[] header, int start, int end) {
        int from = start;
        int to = Math.min(end, start + MimeLimits.FIELD_OCTETS_MAX);
        while (from < to && isWhiteSpace(header[from])) {
            from++;
        }
        while (to > from && isWhiteSpace(header[to - 1])) {
            to--;
        }
        byte[] value = new byte[to - from];
        int length = 0;
        for (int i = from; i < to; i++) {
            byte octet = header[i];
            boolean endsLine = octet == '\n' || (octet == '\r' && header[i + 1] == '\n');
            if (!endsLine) {
                // ENVELOPE cannot contain NUL, and a bare CR would end a line elsewhere.
                value[length++] = octet == 0 || octet == '\r' ? (byte) ' ' : octet;
            }
        }
        return new RawText(new String(value, 0, length, StandardCharsets.ISO_8859_1));
    }

    private static int endOfLine(byte[] header, int from, int length) {
        return Math.min(OctetScan.find(header, from, length, '\n') + 1, length);
    }

    private static boolean isBlank(byte[] header, int start, int end) {
        return header[start] == '\n'
                || (end - start == 2 && header[start] == '\r' && header[start + 1] == '\n');
    }

    private static boolean isNameOctet(byte octet) {
        return octet > ' ' && octet < 0x7F && octet != ':';
    }

    private static boolean isSpace(byte octet) {
        return octet == ' ' || octet == '\t';
    }

    private static boolean isWhiteSpace(byte octet) {
        return isSpace(octet) || octet == '\r' || octet == '\n';
    }
}
