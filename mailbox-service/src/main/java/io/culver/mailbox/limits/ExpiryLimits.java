package io.culver.mailbox.limits;

import java.time.Duration;

/** The bounds of emptying Trash and Junk, with their reasons. */
public final class ExpiryLimits {
    /** Messages that one log entry expunges: their UIDs take 100 KiB at worst. */
    public static final int MESSAGES_AT_ONCE = 10_000;

    /** Time between two checks that load an account: every fourth round of sweeping, so daily. */
    public static final Duration BETWEEN_CHECKS = Duration.ofHours(20);

    private ExpiryLimits() {}
}
