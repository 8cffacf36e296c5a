package io.culver.imap.wire;

import io.culver.model.InternalDate;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats {@code date} and {@code date-time}. RFC 9051 §9 */
public final class Dates {

    private static final WordMap<Month> MONTHS = months();
    private static final DateTimeFormatter WRITTEN =
            DateTimeFormatter.ofPattern("dd-MMM-uuuu HH:mm:ss xx", Locale.ROOT);

    /** The date, the time, and whatever follows as the zone. */
    private static final Pattern DATE_TIME =
            Pattern.compile(
                    "([-0-9A-Za-z]{10,11}) ([0-9]{2}):([0-9]{2}):([0-5][0-9]|60)(?: (.*))?");

    /** Also {@code --400}, which node-imap writes for {@code -0400}. */
    private static final Pattern ZONE = Pattern.compile("([-+])-?([0-9]{1,2})([0-9]{2})");

    private Dates() {}

    private static WordMap<Month> months() {
        var months = new WordMap<Month>();
        for (Month month : Month.values()) {
            months.add(month.name().substring(0, 3), month);
        }
        return months;
    }

    /** {@code date-time} without its quotes. */
    public static String format(InternalDate date) {
        return WRITTEN.format(date.toOffsetDateTime());
    }

    /**
     * {@code date-time} without its quotes. As Dovecot does, this also accepts a day without
     * padding, a leap second, and any zone.
     */
    static Optional<InternalDate> parseDateTime(String text) {
        Matcher parts = DATE_TIME.matcher(text.strip());
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            LocalTime time =
                    LocalTime.of(
                            number(parts, 2), number(parts, 3), Math.min(59, number(parts, 4)));
            ZoneOffset zone = zone(Objects.requireNonNullElse(parts.group(5), ""));
            return parseDate(parts.group(1))
                    .map(it -> InternalDate.of(OffsetDateTime.of(it, time, zone)));
        } catch (DateTimeException | IllegalArgumentException bad) {
            return Optional.empty();
        }
    }

    /** UTC if it cannot be read. */
    private static ZoneOffset zone(String text) {
        // In a zone with half an hour, node-imap loses the hours. Most people in such a zone live
        // in India.
        Matcher parts = ZONE.matcher(text.equals("+.530") ? "+0530" : text);
        if (!parts.lookingAt()) {
            return ZoneOffset.UTC;
        }
        int seconds =
                (60 * number(parts, 2) + number(parts, 3))
                        * (parts.group(1).equals("-") ? -60 : 60);
        return Math.abs(seconds) > ZoneOffset.MAX.getTotalSeconds()
                ? ZoneOffset.UTC
                : ZoneOffset.ofTotalSeconds(seconds);
    }

    private static int number(Matcher parts, int group) {
        return Integer.parseInt(parts.group(group));
    }

    /** {@code date-text}: a day of one or two digits, or padded as in {@code date-time}. */
    static Optional<LocalDate> parseDate(String written) {
        String text = written.strip();
        int month = text.indexOf('-') + 1;
        int year = month + "MMM-".length();
        boolean fits =
                text.length() == year + "yyyy".length()
                        && month <= "dd-".length()
                        && text.charAt(year - 1) == '-'
                        && isNumber(text, 0, month - 1)
                        && isNumber(text, year, text.length());
        return fits ? date(text, month, year) : Optional.empty();
    }

    private static boolean isNumber(String text, int from, int to) {
        for (int i = from; i < to; i++) {
            if (!Characters.isDigit(text.charAt(i))) {
                return false;
            }
        }
        return from < to;
    }

    private static Optional<LocalDate> date(String text, int month, int year) {
        int dayOfMonth = Integer.parseInt(text, 0, month - 1, 10);
        int inYear = Integer.parseInt(text, year, text.length(), 10);
        try {
            return MONTHS.find(text, month, year - 1)
                    .map(name -> LocalDate.of(inYear, name, dayOfMonth));
        } catch (DateTimeException noSuchDay) {
            return Optional.empty();
        }
    }
}
