package io.culver.http.console.text;

import gg.jte.Content;
import gg.jte.html.escape.Escape;
import gg.jte.output.StringOutput;
import io.culver.model.MailboxName;
import java.text.MessageFormat;
import java.text.NumberFormat;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Texts for one reader, in their language and time zone. This is the only class that writes markup
 * outside of templates.
 *
 * <p>A text is a {@link MessageFormat}. If its first value is the number 1, the text with the key
 * {@code KEY.one} is taken, if there is one.
 */
public record Words(Language language, ZoneId zone, Instant now) {
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB", "TiB", "PiB");
    private static final int UNIT = 1024;

    /** A text without values. */
    public String text(String key) {
        return language.text(key);
    }

    /** The text with the key {@code PREFIX.constant-name}. */
    public String text(String prefix, Enum<?> constant) {
        return text(key(prefix, constant));
    }

    public static String key(String prefix, Enum<?> constant) {
        return prefix + "." + constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** A text with values: numbers, times, other texts, and anything else as a {@link #name}. */
    public Content say(String key, Object... values) {
        boolean isOne =
                values.length > 0
                        && values[0] instanceof Number count
                        && count.longValue() == 1
                        && language.has(key + ".one");
        var format = new MessageFormat(escaped(text(isOne ? key + ".one" : key)), locale());
        String markup = format.format(Arrays.stream(values).map(this::markup).toArray());
        return out -> out.writeContent(markup);
    }

    /** What a person or a program has written: it stays text, and reorders nothing around it. */
    public Content name(Object value) {
        String markup = markup(value);
        return out -> out.writeContent(markup);
    }

    /** The same for places that cannot have markup, such as the options of a list. */
    public String plain(Object value) {
        return value instanceof MailboxName mailbox && language.has("folder." + mailbox)
                ? text("folder." + mailbox)
                : Visible.of(value.toString());
    }

    private String markup(Object value) {
        return switch (value) {
            case Number count -> number(count.longValue());
            case Instant at -> "<time datetime=\"" + at + "\">" + escaped(time(at)) + "</time>";
            case Collection<?> many ->
                    many.stream().map(this::markup).collect(Collectors.joining(", "));
            case MailboxName _ -> "<bdi class=\"fw-semibold\">" + escaped(plain(value)) + "</bdi>";
            case Content said -> written(said);
            default -> "<bdi>" + escaped(plain(value)) + "</bdi>";
        };
    }

    private static String written(Content said) {
        var out = new StringOutput(256);
        said.writeTo(out);
        return out.toString();
    }

    private static String escaped(String text) {
        var out = new StringOutput(text.length() + 16);
        Escape.htmlContent(text, out);
        return out.toString();
    }

    public String number(long count) {
        return NumberFormat.getIntegerInstance(locale()).format(count);
    }

    public String size(long octets) {
        double amount = (double) octets;
        int unit = 0;
        for (; amount >= UNIT && unit < UNITS.size() - 1; unit++) {
            amount /= UNIT;
        }
        NumberFormat format = NumberFormat.getNumberInstance(locale());
        format.setMaximumFractionDigits(amount < 100 ? 1 : 0);
        return format.format(amount) + "\u00a0" + UNITS.get(unit);
    }

    /** To the minute, such as "today 14:12". */
    public String time(Instant at) {
        ZonedDateTime local = at.atZone(zone);
        LocalDate today = LocalDate.ofInstant(now, zone);
        String pattern =
                local.toLocalDate().equals(today)
                        ? "time.today"
                        : local.toLocalDate().plusDays(1).equals(today)
                                ? "time.yesterday"
                                : "time.other";
        return DateTimeFormatter.ofPattern(text(pattern), locale()).format(local);
    }

    /** The heading of a day, such as "Today" or "Monday, 4 May 2026". */
    public String heading(Instant at) {
        LocalDate day = LocalDate.ofInstant(at, zone);
        long age = ChronoUnit.DAYS.between(day, LocalDate.ofInstant(now, zone));
        String pattern =
                age == 0
                        ? "time.heading.today"
                        : age == 1 ? "time.heading.yesterday" : "time.heading.other";
        return DateTimeFormatter.ofPattern(text(pattern), locale()).format(day);
    }

    /** The time of day, for lines below a {@link #heading}. */
    public String clock(Instant at) {
        return DateTimeFormatter.ofPattern(text("time.clock"), locale()).format(at.atZone(zone));
    }

    /** For times that may be an hour too early, such as the last login. */
    public String day(Instant at) {
        return DateTimeFormatter.ofPattern(text("time.day"), locale()).format(at.atZone(zone));
    }

    /** For an input {@code datetime-local}. */
    public String input(Instant at) {
        return LocalDateTime.ofInstant(at, zone).truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** In the largest unit of which it has two. */
    public Content span(Duration length) {
        if (length.toDays() >= 2) {
            return say("span.days", length.toDays());
        }
        return length.toHours() >= 2
                ? say("span.hours", length.toHours())
                : say("span.minutes", length.toMinutes());
    }

    /** The name of a country, for its code of ISO 3166. */
    public String country(String code) {
        return Locale.of("", code).getDisplayCountry(locale());
    }

    private Locale locale() {
        return language.locale();
    }
}
