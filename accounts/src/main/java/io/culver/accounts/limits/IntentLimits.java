package io.culver.accounts.limits;

import java.time.Duration;

/** The times of operations that change an account in several writes. */
public final class IntentLimits {
    /** Between two renewals of a claim, and between two tries to finish what has failed here. */
    public static final Duration RENEWAL = Duration.ofSeconds(5);

    /** After this time without a renewal, an attempt writes no more. */
    public static final Duration CLAIM = Duration.ofSeconds(30);

    /** After this time without a renewal, others take over. Clocks may differ by half a minute. */
    public static final Duration ABANDONED = CLAIM.plusSeconds(30);

    /** A claim that lasts longer was made by a wrong clock. */
    public static final Duration IMPLAUSIBLE = Duration.ofHours(1);

    /** How long an operation waits for another one: half the time limit of a request. */
    public static final Duration WAIT = Duration.ofSeconds(20);

    /** Between two reads while it waits. */
    public static final Duration POLL = Duration.ofMillis(50);

    /** Between two searches for abandoned intents. All nodes together make 1,024 reads for one. */
    public static final Duration ROUND = Duration.ofMinutes(1);

    /** Rows of one read. */
    public static final int PAGE = 100;

    private IntentLimits() {}
}
