package io.culver.node.admin.account;

import io.culver.node.frame.api.TextValue;
import io.culver.node.frame.api.WrongUsage;
import java.time.Duration;
import java.util.Optional;

/** A retention as it is given: {@code 30d}, {@code 12h} or {@code default}. */
public record RetentionPeriod(String value) implements TextValue {
    /** With ISO 8601, in which results have it. */
    public static final String FORM = "[0-9]{1,6}[dh]|default|P[0-9]{1,6}D|PT[0-9]{1,6}H|PT0S";

    public RetentionPeriod {
        if (!value.matches(FORM)) {
            throw new WrongUsage("not a time: " + value + " (give one such as 30d, or default)");
        }
    }

    /** Empty for the default. */
    Optional<Duration> duration() {
        if (value.equals("default")) {
            return Optional.empty();
        }
        if (value.startsWith("P")) {
            return Optional.of(Duration.parse(value));
        }
        long count = Long.parseLong(value.substring(0, value.length() - 1));
        return Optional.of(value.endsWith("d") ? Duration.ofDays(count) : Duration.ofHours(count));
    }
}
