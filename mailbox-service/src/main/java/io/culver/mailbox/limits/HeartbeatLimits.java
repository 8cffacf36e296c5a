package io.culver.mailbox.limits;

import java.time.Duration;

/** How often a store's heartbeat is renewed, and how the time of a gap counts. */
public final class HeartbeatLimits {
    /** Between two readings of one node. */
    public static final Duration PERIOD = Duration.ofSeconds(10);

    /** The same while they fail. */
    public static final Duration RETRY = Duration.ofSeconds(1);

    /** A longer silence is a gap. A restart of a process takes less. */
    public static final Duration GAP = Duration.ofMinutes(2);

    /** A step of the clock up to this many seconds always counts as it is: nearly three days. */
    public static final long TRUSTED_SECONDS = 250_000;

    /** A longer step is taken for a wrong clock. */
    public static final Duration LONGEST_STEP = Duration.ofDays(400);

    /** A new heartbeat begins with the years since 2026, but a wrong clock must not use up all. */
    public static final Duration HIGHEST_START = Duration.ofDays(3650);

    private HeartbeatLimits() {}
}
