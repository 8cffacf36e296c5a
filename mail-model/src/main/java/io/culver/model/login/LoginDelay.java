package io.culver.model.login;

import java.time.Duration;

/**
 * Whether and when the password of a {@link LoginAttempt} may be checked.
 *
 * @param isRejected the password must not be checked
 * @param time how long to wait before it is checked
 * @param skipsAddress the limit of the address does not apply: the user has logged in from this
 *     network before, or the client repeats a known wrong password
 */
public record LoginDelay(boolean isRejected, Duration time, boolean skipsAddress) {
    public static final LoginDelay NONE = of(Duration.ZERO, false);
    public static final LoginDelay REJECTED = new LoginDelay(true, Duration.ZERO, false);

    public static LoginDelay of(Duration time, boolean skipsAddress) {
        return new LoginDelay(false, time, skipsAddress);
    }

    /** The stricter of two delays. */
    public LoginDelay max(LoginDelay other) {
        return isRejected || (!other.isRejected && time.compareTo(other.time) >= 0) ? this : other;
    }

    /** Whether the password may be checked at once. */
    public boolean isNone() {
        return !isRejected && time.isZero();
    }
}
