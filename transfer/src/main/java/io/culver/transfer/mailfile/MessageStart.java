package io.culver.transfer.mailfile;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Decides what begins a message, in mbox files and in files of one message. Text may begin with
 * "From", too, so the less a line looks like a separator, the more a header must follow it. All
 * positions are distances from that of the {@link Lookahead}. RFC 4155
 */
final class MessageStart {
    /** Longer lines are no From lines. RFC 5322 §2.1.1 */
    private static final int LINE_MAX = 1_000;

    /** How many lines of a header are examined. */
    private static final int HEADER_LINES_MAX = 200;

    private static final String FROM = "From";

    /** Fields that no text has by chance. */
    private static final Set<String> CERTAIN =
            Set.of(
                    "received",
                    "return-path",
                    "message-id",
                    "delivered-to",
                    "mime-version",
                    "dkim-signature",
                    "arc-seal",
                    "x-mozilla-status",
                    "x-gm-thrid",
                    "x-culver-export");

    private static final Set<String> USUAL =
            Set.of("from", "to", "subject", "date", "reply-to", "sender");

    /** What lines look like. */
    enum Lines {
        /** A header that only mail has. */
        MAIL_HEADER,
        /** Fields, one of which is usual in mail. */
        MAIL_FIELD,
        FIELD,
        /** An empty line, or the end of the file. */
        NOTHING,
        TEXT;

        boolean isMail() {
            return this == MAIL_HEADER || this == MAIL_FIELD;
        }

        boolean hasField() {
            return this != NOTHING && this != TEXT;
        }
    }

    private final Lookahead in;

    /** Whether separators have dates in this file. */
    private boolean isDated;

    MessageStart(Lookahead in) {
        this.in = in;
    }

    /**
     * How a file begins.
     *
     * @param from the From line before the first header
     * @param header the offset of that header, after empty lines and From lines
     */
    record Beginning(Optional<FromLine> from, int header, Lines lines) {}

    static Beginning of(byte[] beginning) {
        var start = new MessageStart(new Lookahead(beginning));
        int at = 0;
        while (start.in.isEmptyLine(at)) {
            at = start.in.lineEnd(at);
        }
        // Outlook and formail quote the From line of a message that they save.
        int quote = start.in.startsWith(at, ">" + FromLine.START) ? 1 : 0;
        Optional<FromLine> from = start.separator(at + quote, true);
        if (from.isPresent()) {
            int header = start.endOfSeparator(at);
            return new Beginning(from, header, start.lines(header));
        }
        Lines lines = start.lines(at);
        return at == 0 || lines.isMail()
                ? new Beginning(from, at, lines)
                : new Beginning(from, 0, Lines.NOTHING);
    }

    /** The separator at the beginning of a line, if it is one. */
    Optional<FromLine> separator(int ahead, boolean isAfterEmptyLine) {
        Optional<FromLine> from = fromLine(ahead);
        if (from.isEmpty()) {
            return from;
        }
        int header = endOfSeparator(ahead);
        Lines next = lines(header);
        boolean isPeriod = // "From 7 Sep 2020 10:00", "To: 8 Sep 2020 11:00"
                from.get().sender().isEmpty()
                        && from.get().date().isPresent()
                        && next == Lines.MAIL_FIELD
                        && fieldName(header).equals("to");
        if (isPeriod || !begins(from.get(), next, isAfterEmptyLine)) {
            return Optional.empty();
        }
        isDated |= from.get().date().isPresent();
        return from;
    }

    private boolean begins(FromLine from, Lines next, boolean isAfterEmptyLine) {
        boolean isHeader = next == Lines.MAIL_HEADER;
        if (from.date().isPresent() && !from.sender().isEmpty()) {
            boolean isUsual = from.hasPlaceholder() || from.hasAddress();
            return switch (next) {
                case MAIL_HEADER, MAIL_FIELD -> true;
                case FIELD -> isAfterEmptyLine || isUsual || from.hasOneWord();
                case NOTHING, TEXT -> isAfterEmptyLine && isUsual;
            };
        }
        if (from.looksDated()) {
            boolean isLikely =
                    from.beginsWithSender() && (isAfterEmptyLine || !from.hasPlaceholder());
            return isHeader || (next.hasField() && (isLikely || (isAfterEmptyLine && !isDated)));
        }
        if (!isAfterEmptyLine) {
            return isHeader && (from.hasPlaceholder() || (!isDated && from.hasAddress()));
        }
        if (from.hasPlaceholder() || !isDated) {
            return next.hasField() || (next == Lines.NOTHING && from.hasOneWord());
        }
        return isHeader && from.hasAddress();
    }

    /**
     * Finds a separator at the end of the current line: files were joined of which the first had no
     * last line end, or a crash left zeros. Returns 0 if there is none.
     */
    int separatorWithin(int end) {
        if (!endsLikeYear(end)) {
            return 0;
        }
        int last = lastOfLine(end);
        for (int at = last; at > Math.max(0, last - LINE_MAX); at--) {
            if (in.peek(at) == 'F' && in.startsWith(at, FromLine.START)) {
                boolean isQuoted = " \t>|:\"".indexOf(in.peek(at - 1)) >= 0;
                boolean isSeparator =
                        !isQuoted
                                && fromLine(at)
                                        .filter(it ->
                                                it.date().isPresent() && it.beginsWithSender())
                                        .isPresent()
                                && lines(end) == Lines.MAIL_HEADER;
                return isSeparator ? at : 0;
            }
        }
        return 0;
    }

    /**
     * Nearly all lines do not, so that no separator is {@linkplain #separatorWithin within} them.
     */
    boolean endsLikeYear(int end) {
        int last = lastOfLine(end);
        for (int i = last; i > last - 4; i--) {
            if (i < 0 || in.peek(i) < '0' || in.peek(i) > '9') {
                return false;
            }
        }
        return true;
    }

    private int lastOfLine(int end) {
        return end - (end > 1 && in.peek(end - 2) == '\r' ? 3 : 2);
    }

    /** Where the header begins. Some programs put a From line before one that a message has. */
    int endOfSeparator(int ahead) {
        int next = in.lineEnd(ahead);
        boolean isRepeated = fromLine(next).filter(it -> it.date().isPresent()).isPresent();
        return isRepeated ? in.lineEnd(next) : next;
    }

    private Optional<FromLine> fromLine(int ahead) {
        if (!in.startsWith(ahead, FROM)) {
            return Optional.empty();
        }
        int end = in.lineEnd(ahead);
        int rest = ahead + FROM.length();
        if (rest == end || end - ahead > LINE_MAX || !Character.isWhitespace(in.peek(rest))) {
            return Optional.empty();
        }
        String text = new String(in.copy(rest, end), StandardCharsets.ISO_8859_1);
        boolean isField = text.stripLeading().startsWith(":"); // RFC 5322 §4.5.2
        return isField ? Optional.empty() : Optional.of(FromLine.parse(text));
    }

    /** Examines the lines from here to the next empty one. Some may be broken, as in real mail. */
    Lines lines(int ahead) {
        if (in.available(ahead + 1) <= ahead || in.isEmptyLine(ahead)) {
            return Lines.NOTHING;
        }
        boolean beginsWithField = !fieldName(ahead).isEmpty();
        Set<String> usual = new HashSet<>();
        int at = ahead;
        for (int i = 0; i < HEADER_LINES_MAX && !in.isEmptyLine(at); i++) {
            String name = fieldName(at);
            if (CERTAIN.contains(name)
                    || (USUAL.contains(name) && usual.add(name) && usual.size() > 1)) {
                return Lines.MAIL_HEADER;
            }
            boolean isOdd = name.isEmpty() && !beginsWithField;
            if (isOdd && (i > 0 || fromLine(at).isPresent())) {
                return Lines.TEXT; // more than one odd line before the fields
            }
            beginsWithField |= !name.isEmpty();
            at = in.lineEnd(at);
        }
        if (fieldName(ahead).isEmpty()) {
            return Lines.TEXT;
        }
        return usual.isEmpty() ? Lines.FIELD : Lines.MAIL_FIELD;
    }

    /** {@code field-name *WSP ":"} in lower case, or empty. RFC 5322 §2.2, §4.5 */
    private String fieldName(int ahead) {
        int end = Math.min(in.lineEnd(ahead), ahead + LINE_MAX);
        int at = ahead;
        while (at < end && in.peek(at) > ' ' && in.peek(at) != ':') {
            at++;
        }
        int colon = at;
        while (colon < end && in.peek(colon) == ' ') {
            colon++;
        }
        return colon < end && in.peek(colon) == ':'
                ? new String(in.copy(ahead, at), StandardCharsets.US_ASCII).toLowerCase(Locale.ROOT)
                : "";
    }
}
