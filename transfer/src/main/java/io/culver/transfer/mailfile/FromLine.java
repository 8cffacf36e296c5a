package io.culver.transfer.mailfile;

import io.culver.model.InternalDate;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The separator line before a message in an mbox file: {@code From sender Thu Jan 1 00:00:00 1970}.
 * Programs spell the date in many ways, or have none. RFC 4155
 *
 * @param sender may be empty; all that follows "From" if the line has no date that can be read
 * @param date in UTC if the line has no time zone
 */
record FromLine(String sender, Optional<InternalDate> date) {
    static final String START = "From ";

    /** The sender in the files that Culver exports. */
    static final String OF_CULVER = "culver@localhost";

    private static final List<String> MONTHS =
            List.of(
                    "jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov",
                    "dec");

    private static final String MONTH = "(?:" + String.join("|", MONTHS) + ")[a-z]{0,6}";
    private static final String ZONE = "(?:[a-z]{1,5})?[+-]\\d\\d:?\\d\\d|[a-z]{1,5}(?: DST)?";

    private static final Pattern DATE =
            Pattern.compile(
                    "(?i)(?<![^\\s])(?:(?:mon|tue|wed|thu|fri|sat|sun)[a-z]{0,6},?\\s+)?(?:"
                            + ("(?<month>"
                                    + MONTH
                                    + ")\\s+(?<day>\\d\\d?)(?:,?\\s+(?<year>\\d{4}))?")
                            + ("|(?<day2>\\d\\d?)[\\s-]+(?<month2>" + MONTH + ")[\\s-]+")
                            + "(?<year2>\\d{4}|\\d\\d)"
                            + "|(?<year3>\\d{4})-(?<month3>\\d\\d)-(?<day3>\\d\\d))"
                            + "[\\sT,]+(?<hour>\\d\\d?):(?<minute>\\d\\d)"
                            + "(?::(?<second>\\d\\d)(?:\\.\\d+)?)?(?:\\s*(?<half>[ap]m)\\b)?"
                            + ("(?:\\s*(?<zone>" + ZONE + "))?(?:\\s+(?<year4>\\d{4}|\\d\\d))?")
                            + ("(?:\\s+(?<zone2>" + ZONE + "))?")
                            + "(?:\\s+remote from .*|\\s*\\(.*\\))?$");

    /** The form of RFC 4155, which nearly all lines have. Matching it takes a fifth of the time. */
    private static final Pattern USUAL =
            Pattern.compile(
                    "([!-~]++) ++(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun) ([A-Z][a-z]{2}) ++(\\d\\d?)"
                            + " (\\d\\d):(\\d\\d):([0-5]\\d) (\\d{4})");

    /** A date in another language or order. */
    private static final Pattern LIKE_A_DATE =
            Pattern.compile("(?s)(?=.*\\d[:.]\\d\\d).*\\b(?:19|20)\\d\\d\\b.*");

    /** Also as Mailman hides it, {@code ann at example.org}, and with a quoted local part. */
    private static final Pattern ADDRESS = Pattern.compile("(?:\\S+|\".*\")(?:@| at )\\S+");

    /** No address is longer, and the pattern takes quadratic time. */
    private static final int LONGEST_SENDER = 1_000;

    /** What programs write that do not know the sender. */
    private static final Set<String> PLACEHOLDERS =
            Set.of("", "-", "???@???", "mailer-daemon", "nobody", "<>");

    /** Git writes this date into all patches. */
    private static final Instant OF_GIT = Instant.parse("2001-09-17T00:00:00Z");

    /** A line this much newer than its message has the time at which the file was written. */
    private static final Duration COPIED = Duration.ofDays(1);

    /** The same for a line with a real sender: mail may wait for days. RFC 5321 §4.5.4.1 */
    private static final Duration DELAYED = Duration.ofDays(7);

    /** Parses what follows "From". */
    static FromLine parse(String rest) {
        String text = rest.strip();
        Matcher usual = USUAL.matcher(text);
        Optional<InternalDate> usualDate = usual.matches() ? usualDate(usual) : Optional.empty();
        if (usualDate.isPresent()) {
            return new FromLine(usual.group(1), usualDate);
        }
        Matcher parts = DATE.matcher(text);
        Optional<InternalDate> date = parts.find() ? date(parts) : Optional.empty();
        return new FromLine(date.isEmpty() ? text : text.substring(0, parts.start()).strip(), date);
    }

    private static Optional<InternalDate> usualDate(Matcher parts) {
        try {
            LocalDateTime time =
                    LocalDateTime.of(
                            Integer.parseInt(parts.group(7)),
                            MONTHS.indexOf(parts.group(2).toLowerCase(Locale.ROOT)) + 1,
                            Integer.parseInt(parts.group(3)),
                            Integer.parseInt(parts.group(4)),
                            Integer.parseInt(parts.group(5)),
                            Integer.parseInt(parts.group(6)));
            return Optional.of(InternalDate.of(time.atOffset(ZoneOffset.UTC)));
        } catch (DateTimeException | IllegalArgumentException notADate) {
            return Optional.empty();
        }
    }

    private static Optional<InternalDate> date(Matcher parts) {
        String year = first(parts, "year", "year2", "year3", "year4");
        String month = first(parts, "month", "month2", "month3").toLowerCase(Locale.ROOT);
        String half = first(parts, "half");
        int hour = Integer.parseInt(parts.group("hour"));
        try {
            int written = Integer.parseInt(year);
            LocalDateTime time =
                    LocalDateTime.of(
                            year.length() > 2 ? written : written + (written < 70 ? 2000 : 1900),
                            month.length() > 2
                                    ? MONTHS.indexOf(month.substring(0, 3)) + 1
                                    : Integer.parseInt(month),
                            Integer.parseInt(first(parts, "day", "day2", "day3")),
                            half.isEmpty()
                                    ? hour
                                    : hour % 12 + (half.equalsIgnoreCase("pm") ? 12 : 0),
                            Integer.parseInt(parts.group("minute")),
                            Math.min(Integer.parseInt("0" + first(parts, "second")), 59));
            return Optional.of(InternalDate.of(time.atOffset(zone(first(parts, "zone", "zone2")))));
        } catch (DateTimeException | IllegalArgumentException notADate) {
            return Optional.empty();
        }
    }

    private static String first(Matcher parts, String... names) {
        for (String name : names) {
            String value = parts.group(name);
            if (value != null) {
                return value;
            }
        }
        return "";
    }

    /** Takes abbreviations for UTC, because they are ambiguous, such as IST. */
    private static ZoneOffset zone(String zone) {
        int sign = Math.max(zone.indexOf('+'), zone.indexOf('-'));
        try {
            return sign < 0 ? ZoneOffset.UTC : ZoneOffset.of(zone.substring(sign));
        } catch (DateTimeException unknown) {
            return ZoneOffset.UTC;
        }
    }

    /** Whether the line has a date, even if it cannot be read. */
    boolean looksDated() {
        return date.isPresent() || LIKE_A_DATE.matcher(sender).matches();
    }

    boolean hasPlaceholder() {
        return PLACEHOLDERS.contains(sender.toLowerCase(Locale.ROOT));
    }

    boolean hasAddress() {
        return sender.length() <= LONGEST_SENDER && ADDRESS.matcher(sender).matches();
    }

    /** Whether an address or a placeholder follows "From", whatever comes after it. */
    boolean beginsWithSender() {
        return ADDRESS.matcher(sender).lookingAt()
                || PLACEHOLDERS.contains(sender.split("\\s", 2)[0].toLowerCase(Locale.ROOT));
    }

    boolean hasOneWord() {
        return sender.chars().noneMatch(Character::isWhitespace);
    }

    /** Whether Google Takeout wrote the line: the sender is a number and this domain. */
    boolean isOfTakeout() {
        return sender.endsWith("@xxx");
    }

    /**
     * The date of receipt. That of the header is preferred if the line's is invented, or is the
     * time at which the file was written, as always with Thunderbird and Eudora.
     */
    Optional<InternalDate> received(Optional<InternalDate> header) {
        if (date.isEmpty() || header.isEmpty() || isOfTakeout()) {
            return date.or(() -> header);
        }
        Instant own = date.get().instant();
        boolean isWrong =
                sender.equals("-")
                        || sender.equals("???@???")
                        || own.equals(OF_GIT)
                        || own.isBefore(Instant.EPOCH.plus(COPIED))
                        || own.isAfter(
                                header.get().instant().plus(hasPlaceholder() ? COPIED : DELAYED));
        return isWrong ? header : date;
    }
}
