package io.culver.standalone.config;

import static io.culver.standalone.config.NumberRange.atLeast;

import io.culver.model.login.ThrottleLimits;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;
import java.time.Duration;

/** What happens to clients that send wrong passwords. */
@Singleton
public record ThrottleSettings(
        @Property(name = "culver.limits.login-delay") Duration delay,
        @Property(name = "culver.limits.login-delay-max") Duration delayMax,
        @Property(name = "culver.limits.guesses-per-user") int perUser,
        @Property(name = "culver.limits.guesses-per-address") int perAddress) {
    /** Clients must log in within a minute of connecting, including this delay. */
    private static final Duration LONGEST_DELAY = Duration.ofSeconds(30);

    /**
     * The limits for the front end.
     *
     * @throws ConfigurationException if a value is out of range
     */
    public ThrottleLimits limits() {
        return new ThrottleLimits(
                checked("culver.limits.login-delay", delay),
                checked("culver.limits.login-delay-max", delayMax),
                atLeast(1, "culver.limits.guesses-per-user", perUser),
                atLeast(1, "culver.limits.guesses-per-address", perAddress));
    }

    private static Duration checked(String key, Duration delay) {
        if (delay.isNegative() || delay.compareTo(LONGEST_DELAY) > 0) {
            throw new ConfigurationException(
                    key + " is " + delay.toSeconds() + "s: give 0s to 30s");
        }
        return delay;
    }
}
