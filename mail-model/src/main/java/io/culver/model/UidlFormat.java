package io.culver.model;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The form of unique ids, written as for Dovecot: {@code %u} is the UID, {@code %v} the
 * UIDVALIDITY; {@code %08Xu} has eight hexadecimal digits. RFC 1939 §7
 */
public final class UidlFormat {
    private static final Pattern PART =
            Pattern.compile("%(?:0([1-9][0-9]?))?(X?)([uv])|([!-$&-~]+)");

    private final List<Part> parts;
    private final boolean hasValidity;

    private sealed interface Part {}

    private record Text(String text) implements Part {}

    private record Digits(boolean isUid, int radix, int width) implements Part {}

    private UidlFormat(List<Part> parts) {
        this.parts = List.copyOf(parts);
        this.hasValidity =
                parts.stream().anyMatch(it -> it instanceof Digits digits && !digits.isUid);
    }

    /**
     * Reads a format.
     *
     * @throws IllegalArgumentException if it would not make unique ids
     */
    public static UidlFormat parse(String format) {
        List<Part> parts = new ArrayList<>();
        Matcher part = PART.matcher(format);
        for (int at = 0; at < format.length(); at = part.end()) {
            if (!part.region(at, format.length()).lookingAt()) {
                throw new IllegalArgumentException(
                        "cannot use '"
                                + format.substring(at)
                                + "': give ASCII without spaces, %u, %v, %08Xu or %08Xv");
            }
            int width = part.group(1) == null ? 0 : Integer.parseInt(part.group(1));
            parts.add(
                    part.group(4) != null
                            ? new Text(part.group(4))
                            : new Digits(
                                    part.group(3).equals("u"),
                                    part.group(2).isEmpty() ? 10 : 16,
                                    width));
        }
        if (parts.stream().noneMatch(it -> it instanceof Digits digits && digits.isUid)) {
            throw new IllegalArgumentException("it must contain the UID, such as by %u");
        }
        var parsed = new UidlFormat(parts);
        String longest = parsed.format(new Uid(Uid.MAX), new UidValidity(Uid.MAX), true);
        if (!Uidls.isValid(longest) || longest.length() > 70) { // RFC 1939 §7
            throw new IllegalArgumentException("a UIDL can have 70 characters");
        }
        return parsed;
    }

    /** The unique id of a message in an INBOX that has this UIDVALIDITY now. */
    public String of(Uid uid, UidValidity current, Uidls stored) {
        String kept = stored.kept().get(uid);
        if (kept != null) {
            return kept;
        }
        UidValidity validity = stored.validityOf(uid, current);
        boolean isRenewed =
                !stored.former().isEmpty()
                        && !stored.former().getFirst().validity().equals(validity);
        return format(uid, validity, isRenewed);
    }

    /**
     * @param isRenewed whether another message may have had this UID, with another UIDVALIDITY
     */
    private String format(Uid uid, UidValidity validity, boolean isRenewed) {
        var id = new StringBuilder();
        for (Part part : parts) {
            switch (part) {
                case Text(var text) -> id.append(text);
                case Digits(var isUid, var radix, var width) -> {
                    String digits = Long.toString(isUid ? uid.value() : validity.value(), radix);
                    id.repeat('0', Math.max(0, width - digits.length())).append(digits);
                }
            }
        }
        if (isRenewed && !hasValidity) {
            id.append('.').append(validity.value());
        }
        return id.toString();
    }
}
