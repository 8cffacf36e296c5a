package io.culver.model.login;

import io.culver.model.Doubling;
import java.time.Duration;

/**
 * The limits on wrong passwords.
 *
 * @param firstDelay the delay after two wrong passwords; it doubles with each further one
 * @param maxDelay the longest delay; an attempt that the following limits would delay longer is
 *     rejected
 * @param perUser wrong passwords a minute for one user, from all addresses together that have
 *     guessed repeatedly
 * @param perAddress wrong passwords a minute from one address, for users who are new there
 * @param otherUsers those who log in from the address, besides one
 * @param isTrusted whether the address is in a trusted network. Many may share it, as behind
 *     webmail, so its wrong passwords count only for their user at this address
 */
public record ThrottleLimits(
        Duration firstDelay,
        Duration maxDelay,
        int perUser,
        int perAddress,
        int otherUsers,
        boolean isTrusted) {
    public static final ThrottleLimits STANDARD =
            new ThrottleLimits(Duration.ofSeconds(2), Duration.ofSeconds(15), 1, 20);

    public ThrottleLimits {
        if (firstDelay.isNegative() || maxDelay.isNegative()) {
            throw new IllegalArgumentException("a delay must not be negative");
        }
        if (perUser < 1 || perAddress < 1) {
            throw new IllegalArgumentException("a limit must be at least 1");
        }
    }

    /** For an address of one user, which is not trusted. */
    public ThrottleLimits(Duration firstDelay, Duration maxDelay, int perUser, int perAddress) {
        this(firstDelay, maxDelay, perUser, perAddress, 0, false);
    }

    /** The same limits for a trusted address. A node of 0.7 sees only that it has no limit. */
    public ThrottleLimits trusted() {
        return new ThrottleLimits(firstDelay, maxDelay, perUser, Integer.MAX_VALUE, 0, true);
    }

    /** The same limits for an address from which this many further users log in. */
    public ThrottleLimits withUsers(int further) {
        return new ThrottleLimits(
                firstDelay, maxDelay, perUser, perAddress + further, further, false);
    }

    /** Whether an attempt is rejected instead of waiting this long. */
    public boolean rejects(Duration delay) {
        return delay.compareTo(maxDelay) > 0;
    }

    /** The delay after this many wrong passwords. The first is free: it may be a typing error. */
    public Duration delayAfter(int wrongPasswords) {
        return wrongPasswords < 2
                ? Duration.ZERO
                : new Doubling(firstDelay, maxDelay).after(wrongPasswords - 1);
    }
}
