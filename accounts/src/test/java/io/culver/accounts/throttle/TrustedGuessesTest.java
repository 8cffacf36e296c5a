package io.culver.accounts.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.login.DelayedLogins;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.testkit.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Wrong passwords through webmail that does not name its clients. */
class TrustedGuessesTest {
    private static final String WEBMAIL = "10.0.0.1";

    private final ManualClock clock = new ManualClock();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Throttle throttle =
            new Throttle(ThrottlePeers.NONE, clock, new SecureRandom(), meters);

    private static LoginAttempt trusted(String address, String user, String password) {
        return LoginAttempt.of(
                user,
                InetAddress.ofLiteral(address),
                Secret.of(password),
                ThrottleLimits.STANDARD.trusted());
    }

    private static LoginAttempt untrusted(String address, String password) {
        return LoginAttempt.of(
                "ada",
                InetAddress.ofLiteral(address),
                Secret.of(password),
                ThrottleLimits.STANDARD);
    }

    @CanIgnoreReturnValue
    private LoginDelay run(LoginAttempt attempt, Outcome outcome) {
        LoginDelay delay = throttle.begin(attempt);
        if (!delay.isRejected()) {
            throttle.end(attempt, outcome);
        }
        return delay;
    }

    @CanIgnoreReturnValue
    private LoginDelay guess(int number) {
        return run(trusted(WEBMAIL, "ada", "guess " + number), Outcome.WRONG);
    }

    private LoginDelay logIn() {
        return run(trusted(WEBMAIL, "ada", "right"), Outcome.RIGHT);
    }

    private double alarms() {
        return meters.counter("culver_alarms_total", "alarm", "trusted-guesses").count();
    }

    @Test
    void areSlowedWhateverRightLoginsComeBetween() {
        List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            assertFalse(logIn().isRejected());
            run(untrusted(WEBMAIL, "right"), Outcome.RIGHT);
            seconds.add(guess(i).time().toSeconds());
        }
        assertEquals(List.of(0L, 0L, 0L, 0L, 0L, 0L, 2L, 4L, 8L, 15L), seconds);
        assertTrue(guess(10).isRejected());
    }

    @Test
    void comeToAboutOneAMinuteOnAnyNumberOfConnections() {
        int checked = 0;
        Instant end = clock.instant().plus(Duration.ofHours(10));
        for (int round = 0; clock.instant().isBefore(end); round++) {
            String prefix = round + " ";
            List<LoginAttempt> admitted =
                    IntStream.range(0, 20)
                            .mapToObj(i -> trusted(WEBMAIL, "ada", prefix + i))
                            .filter(it -> !throttle.begin(it).isRejected())
                            .toList();
            admitted.forEach(it -> throttle.end(it, Outcome.WRONG));
            checked += admitted.size();
            clock.advance(Duration.ofMinutes(1));
        }
        assertTrue(checked >= 600 && checked <= 615, "checked: " + checked);
    }

    @Test
    void costNoOtherUserAndNoOtherAddress() {
        for (int i = 0; i < 100; i++) {
            guess(i);
            run(trusted(WEBMAIL, "user" + i, "123456"), Outcome.WRONG);
            clock.advance(Duration.ofSeconds(1));
        }
        assertTrue(logIn().isRejected());
        assertTrue(run(trusted(WEBMAIL, "bob", "right"), Outcome.RIGHT).isNone());
        assertTrue(run(trusted("10.0.0.2", "ada", "right"), Outcome.RIGHT).isNone());
        assertTrue(run(untrusted("192.0.2.1", "right"), Outcome.RIGHT).isNone());
        assertEquals(Optional.empty(), throttle.failedUsers(InetAddress.ofLiteral(WEBMAIL)));
    }

    @Test
    void typingErrorsAndAnOldPasswordDelayNoPage() {
        IntStream.range(0, 5).forEach(this::guess);
        for (int i = 0; i < 100; i++) {
            assertTrue(guess(0).isNone());
            assertTrue(logIn().isNone());
        }
        assertEquals(0, alarms());
    }

    /** Otherwise a guesser could find the user's old password at any speed. */
    @Test
    void aPasswordThatWasTriedIsRejectedLikeAnyOther() {
        IntStream.range(0, 10).forEach(this::guess);
        assertTrue(guess(3).isRejected());
    }

    @Test
    void countAlsoWhileTheNodeIsTooBusyToHash() {
        Supplier<Boolean> busy =
                () -> {
                    throw Cause.TOO_MANY_LOGINS.refusal();
                };
        for (int i = 0; i < 10; i++) {
            LoginAttempt attempt = trusted(WEBMAIL, "ada", "guess " + i);
            assertFalse(throttle.begin(attempt).isRejected());
            assertThrows(
                    MailException.class,
                    () -> attempt.check(busy, it -> throttle.end(attempt, it)));
        }
        assertTrue(guess(10).isRejected());
    }

    @Test
    void endWithTimeOrByARelease() {
        IntStream.range(0, 10).forEach(this::guess);
        DelayedLogins listed = throttle.list().getFirst();
        assertEquals(
                "ada 10 [10.0.0.1]",
                listed.name() + " " + listed.wrongPasswords() + " " + listed.addresses());
        clock.advance(Duration.ofMinutes(5));
        assertTrue(logIn().isNone());

        for (String name : List.of("ada", WEBMAIL)) {
            IntStream.range(10, 20).forEach(this::guess);
            assertTrue(logIn().isRejected());
            assertTrue(throttle.release(name));
            assertTrue(logIn().isNone());
        }
        assertFalse(throttle.release("ada"), "right logins leave nothing in memory");
    }

    @Test
    void raiseAnAlarmOnceADay() {
        IntStream.range(0, 10).forEach(this::guess);
        clock.advance(Duration.ofHours(23));
        IntStream.range(10, 20).forEach(this::guess);
        assertEquals(1, alarms());
        clock.advance(Duration.ofHours(1));
        IntStream.range(20, 30).forEach(this::guess);
        assertEquals(2, alarms());
    }
}
