package io.culver.node.account;

import io.culver.node.api.TextValue;
import io.culver.node.api.WrongUsage;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** A retention as it is given: {@code 30d}, {@code 12h} or {@code default}. */
public record RetentionPeriod(String value) implements TextValue {
    private static final Pattern FORM = Pattern.compile("[0-9]{1,6}[dh]|default");

    public RetentionPeriod {
        if (!FORM.matcher(value).matches()) {
            throw new WrongUsage("not a time: " + value + " (give one such as 30d, or default)");
        }
    }

    /** Empty for the default. */
    Optional<Duration> duration() {
        if (value.equals("default")) {
            return Optional.empty();
        }
        long count = Long.parseLong(value.substring(0, value.length() - 1));
        return Optional.of(value.endsWith("d") ? Duration.ofDays(count) : Duration.ofHours(count));
    }
}
