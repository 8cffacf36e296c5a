package io.culver.mailbox.store;

import io.culver.model.time.SteadyClock;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * After how many days mail is expunged from Trash or Junk.
 *
 * @param days zero for never
 */
public record ExpiryPeriod(int days) {
    public static final ExpiryPeriod NEVER = new ExpiryPeriod(0);

    private static final int MOST_DAYS = 36_500;
    private static final Pattern DAYS = Pattern.compile("[1-9][0-9]{0,4}d");

    public ExpiryPeriod {
        if (days < 0 || days > MOST_DAYS) {
            throw new IllegalArgumentException(advice(days + "d"));
        }
    }

    /**
     * Reads {@code 30d} or {@code never}.
     *
     * @throws IllegalArgumentException if the text is neither
     */
    public static ExpiryPeriod parse(String text) {
        if (text.equals(NEVER.toString())) {
            return NEVER;
        }
        if (!DAYS.matcher(text).matches()) {
            throw new IllegalArgumentException(advice(text));
        }
        return new ExpiryPeriod(Integer.parseInt(text.substring(0, text.length() - 1)));
    }

    private static String advice(String text) {
        return "not a number of days: %s (give 1d to %sd, or never)".formatted(text, MOST_DAYS);
    }

    /** Mail that came before this time has expired. */
    public Instant limit(SteadyClock clock) {
        return days == 0 ? Instant.MIN : clock.ago(Duration.ofDays(days));
    }

    @Override
    public String toString() {
        return days == 0 ? "never" : days + "d";
    }
}
