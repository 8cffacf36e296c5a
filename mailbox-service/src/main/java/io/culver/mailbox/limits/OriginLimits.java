package io.culver.mailbox.limits;

import java.time.Duration;

/** The bounds of what log entries record about the sessions that made them. */
public final class OriginLimits {
    /** How many entries back an entry may refer to: a varint of one octet. Readers rely on it. */
    public static final int DISTANCE = 127;

    /**
     * How much older than an entry the one may be that it refers to. Entries stay for {@link
     * RetentionLimits#SWEEP_DELAY} after the retention, of which clocks may differ by half.
     */
    public static final Duration AGE = RetentionLimits.SWEEP_DELAY.dividedBy(2);

    /** Characters of a session's name, which front ends choose. They use eight. */
    public static final int SESSION_LENGTH = 32;

    /** Characters of a program's name, which clients choose. As many as login histories keep. */
    public static final int PROGRAM_LENGTH = 100;

    private OriginLimits() {}
}
