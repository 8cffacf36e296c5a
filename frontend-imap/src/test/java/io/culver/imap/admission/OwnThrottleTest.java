package io.culver.imap.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.Secret;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.testkit.ManualClock;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A front end delays wrong passwords by itself. */
class OwnThrottleTest {
    private final ManualClock clock = new ManualClock();
    private final OwnThrottle throttle = new OwnThrottle(clock, new SecureRandom());

    private static LoginAttempt attempt(int network, String password) {
        InetAddress client = InetAddress.ofLiteral("10.0." + network + ".1");
        return LoginAttempt.of("anna", client, Secret.of(password), ThrottleLimits.STANDARD);
    }

    private LoginDelay run(LoginAttempt attempt, Outcome outcome) {
        LoginDelay delay = throttle.begin(attempt);
        if (!delay.isRejected()) {
            var _ = throttle.end(attempt, outcome);
        }
        return delay;
    }

    @Test
    void doublesTheDelayAlsoForAttemptsInProgress() {
        assertEquals(
                List.of(0L, 0L, 2L, 4L, 8L, 15L),
                IntStream.range(0, 6)
                        .mapToObj(i -> throttle.begin(attempt(1, "guess " + i)).time().toSeconds())
                        .toList());
        clock.advance(Duration.ofMinutes(11));
        assertTrue(throttle.begin(attempt(1, "later")).isNone());
    }

    @Test
    void countsNeitherRepeatedNorUncheckedPasswords() {
        assertTrue(throttle.begin(attempt(1, "old")).isNone());
        assertTrue(throttle.end(attempt(1, "old"), Outcome.WRONG));
        for (int i = 0; i < 20; i++) {
            assertTrue(throttle.begin(attempt(1, "old")).isNone());
            assertFalse(throttle.end(attempt(1, "old"), Outcome.WRONG));
            assertTrue(run(attempt(1, "unchecked " + i), Outcome.UNCHECKED).isNone());
        }
    }

    @Test
    void limitsManyAddressesTogetherButNoKnownDevice() {
        var _ = run(attempt(0, "right"), Outcome.RIGHT);
        int checked = 0;
        for (int i = 0; i < 1_000; i++) {
            checked += run(attempt(1 + i % 10, "guess " + i), Outcome.WRONG).isRejected() ? 0 : 1;
        }
        assertEquals(10 * 5 + 10, checked, "5 of each address, and 10 of all");
        assertTrue(run(attempt(0, "right"), Outcome.RIGHT).isNone());
    }
}
