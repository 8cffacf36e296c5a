package io.culver.standalone.command;

import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Parses times on the command line: ISO 8601 with a time zone, a date, or a time of today. */
final class TimeArguments {
    static final String HELP =
            "TIME is a time such as 2026-11-23T14:30:00+01:00, or a date, which means its"
                    + " first moment in this machine's time zone, or a time of today, such as 14:30.";

    private TimeArguments() {}

    /** Empty if the option was not given. */
    static Optional<Instant> parse(@Nullable String text) {
        return text == null ? Optional.empty() : Optional.of(parse(text, ZoneId.systemDefault()));
    }

    /**
     * @param here the zone in which a date begins
     * @throws IllegalArgumentException if the text is neither a time nor a date
     */
    static Instant parse(String text, ZoneId here) {
        try {
            if (text.matches("[0-9]{1,2}:[0-9:]+")) {
                LocalTime time = LocalTime.parse(text.charAt(1) == ':' ? "0" + text : text);
                return LocalDate.ofInstant(Clock.systemUTC().instant(), here)
                        .atTime(time)
                        .atZone(here)
                        .toInstant();
            }
            return text.contains("T")
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDate.parse(text).atStartOfDay(here).toInstant();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "not a time: "
                            + text
                            + " (give one such as 2026-11-23T14:30:00+01:00, or a date)",
                    e);
        }
    }
}
