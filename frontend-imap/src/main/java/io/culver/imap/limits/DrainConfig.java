package io.culver.imap.limits;

import java.time.Duration;

/**
 * How fast a stopping front end disconnects its clients, which then log in elsewhere.
 *
 * @param longest if the rate would take longer, clients are disconnected faster
 */
public record DrainConfig(int perSecond, Duration longest) {
    public static final DrainConfig AT_ONCE = new DrainConfig(Integer.MAX_VALUE, Duration.ZERO);

    public DrainConfig {
        if (perSecond < 1 || longest.isNegative()) {
            throw new IllegalArgumentException("a drain needs a rate, and no negative time");
        }
    }

    /** The time between two of this many clients. */
    public Duration step(int clients) {
        return exceedsRate(clients)
                ? longest.dividedBy(clients)
                : Duration.ofSeconds(1).dividedBy(perSecond);
    }

    /** Whether this many clients must be disconnected faster than the rate. */
    public boolean exceedsRate(int clients) {
        return Duration.ofSeconds(clients).dividedBy(perSecond).compareTo(longest) > 0;
    }
}
