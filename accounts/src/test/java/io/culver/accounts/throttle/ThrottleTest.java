package io.culver.accounts.throttle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.Secret;
import io.culver.model.login.LoginAttempt;
import io.culver.model.login.LoginAttempt.Outcome;
import io.culver.model.login.LoginDelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.testkit.ManualClock;
import io.culver.testkit.WrongClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.InetAddress;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Delays before a password is checked. */
class ThrottleTest {

    private static final String CLIENT = "192.0.2.1";
    private static final ThrottleLimits LIMITS = ThrottleLimits.STANDARD;

    private final ManualClock clock = new ManualClock();
    private final WrongClock machine = new WrongClock(clock);
    private final Throttle throttle =
            new Throttle(
                    ThrottlePeers.NONE,
                    machine.ofNewProcess(),
                    new SecureRandom(),
                    new SimpleMeterRegistry());

    private static LoginAttempt attempt(String address, String user, String password) {
        return LoginAttempt.of(user, InetAddress.ofLiteral(address), Secret.of(password), LIMITS);
    }

    private LoginDelay begin(String address, String user, String password) {
        return throttle.begin(attempt(address, user, password));
    }

    private LoginDelay run(LoginAttempt attempt, Outcome outcome) {
        LoginDelay delay = throttle.begin(attempt);
        if (!delay.isRejected()) {
            throttle.end(attempt, outcome);
        }
        return delay;
    }

    @CanIgnoreReturnValue
    private long fail(String address, String user, String password) {
        return run(attempt(address, user, password), Outcome.WRONG).time().toSeconds();
    }

    private void logIn(String address, String user) {
        assertFalse(run(attempt(address, user, "right"), Outcome.RIGHT).isRejected());
    }

    private long delayFor(String address, String user) {
        LoginDelay delay = run(attempt(address, user, "right"), Outcome.UNCHECKED);
        assertFalse(delay.isRejected());
        return delay.time().toSeconds();
    }

    /** The first one may be a typing error, or the old password of another device. */
    @Test
    void doublesWithEachWrongPasswordAfterTheFirst() {
        List<Long> seconds = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            seconds.add(fail(CLIENT, "alice", "guess " + i));
        }
        assertEquals(List.of(0L, 0L, 2L, 4L, 8L, 15L, 15L, 15L), seconds);
    }

    @Test
    void delaysNoOtherUsersAndClients() {
        for (int i = 0; i < 5; i++) {
            fail(CLIENT, "alice", "guess " + i);
        }
        assertEquals(15, delayFor(CLIENT, "Alice"), "names are case-insensitive");
        assertEquals(0, delayFor(CLIENT, "bob"));
        assertEquals(0, delayFor("192.0.2.2", "alice"));
    }

    @Test
    void settingTheClockNeitherEndsNorProlongsADelay() {
        for (int i = 0; i < 3; i++) {
            fail(CLIENT, "alice", "guess " + i);
        }
        machine.setAhead(Duration.ofDays(365));
        assertEquals(4, delayFor(CLIENT, "alice"));

        machine.setAhead(Duration.ofDays(-365));
        clock.advance(Duration.ofDays(2));
        assertEquals(0, delayFor(CLIENT, "alice"));
    }

    @Test
    void forgivesAUserWhoLogsIn() {
        for (int i = 0; i < 3; i++) {
            fail(CLIENT, "alice", "typo " + i);
        }
        assertEquals(4, delayFor(CLIENT, "alice"));
        logIn(CLIENT, "alice");
        assertEquals(0, delayFor(CLIENT, "alice"));
    }

    @Test
    void forgetsWrongPasswordsWithTime() {
        for (int i = 0; i < 3; i++) {
            fail(CLIENT, "alice", "typo " + i);
        }
        clock.advance(Duration.ofMinutes(10));
        assertEquals(4, delayFor(CLIENT, "alice"));
        clock.advance(Duration.ofSeconds(1));
        assertEquals(0, delayFor(CLIENT, "alice"));
    }

    /** A phone checks for mail every five minutes, with the password of last year. */
    @Test
    void ignoresAnOldPasswordThatADeviceRepeats() {
        for (int i = 0; i < 500; i++) {
            assertEquals(0, fail(CLIENT, "alice", "old"));
            assertEquals(0, delayFor(CLIENT, "alice"), "another device of the user");
            clock.advance(Duration.ofMinutes(5));
        }
    }

    /** Each check takes processor time, even if it reveals nothing. */
    @Test
    void limitsHowFastAWrongPasswordIsRepeated() {
        int checked = 0;
        for (int i = 0; i < 1_000; i++) {
            checked += run(attempt(CLIENT, "alice", "old"), Outcome.WRONG).isRejected() ? 0 : 1;
        }
        assertEquals(17, checked, "8 at once, then one every 2 seconds for 15 seconds");
    }

    /** Otherwise, wrong passwords could be chosen so that further guesses look like repetitions. */
    @Test
    void takesNoOtherPasswordForARepeatedOne() {
        int checked = 0;
        for (int i = 0; i < 50_000; i++) {
            checked +=
                    run(attempt(CLIENT, "alice", "guess " + i), Outcome.WRONG).isRejected() ? 0 : 1;
        }
        assertEquals(25, checked, "5 of this client, and 20 of all");
    }

    /** A client guesses on many connections at once. */
    @Test
    void countsAttemptsInProgress() {
        List<LoginDelay> inProgress =
                IntStream.range(0, 200)
                        .mapToObj(i -> begin(CLIENT, "alice", "guess " + i))
                        .filter(delay -> !delay.isRejected())
                        .toList();
        assertEquals(
                List.of(0L, 0L, 0L, 0L, 0L, 0L, 0L, 2L, 4L, 8L),
                inProgress.stream().map(each -> each.time().toSeconds()).toList());
        IntStream.range(0, inProgress.size())
                .forEach(i ->
                        throttle.end(attempt(CLIENT, "alice", "guess " + i), Outcome.UNCHECKED));
        assertEquals(0, delayFor(CLIENT, "alice"), "none of them was checked");
    }

    /** A mail program that reconnects opens several connections with the same password. */
    @Test
    void countsTheSamePasswordInProgressOnce() {
        List<LoginDelay> inProgress =
                IntStream.range(0, 200).mapToObj(i -> begin(CLIENT, "alice", "right")).toList();
        assertTrue(inProgress.stream().allMatch(each -> each.time().isZero()));
        assertFalse(inProgress.stream().anyMatch(LoginDelay::isRejected));
    }

    /** A guess that has to wait is not checked earlier if it is made twice. */
    @Test
    void delaysTheSameGuessOnTwoConnectionsAlike() {
        for (int i = 0; i < 6; i++) {
            fail(CLIENT, "alice", "guess " + i);
        }
        assertEquals(15, begin(CLIENT, "alice", "next").time().toSeconds());
        clock.advance(Duration.ofSeconds(5));
        assertEquals(10, begin(CLIENT, "alice", "next").time().toSeconds());
    }

    /** One client tries many users. */
    @Test
    void rejectsAClientThatTriesOneUserAfterTheOther() {
        logIn(CLIENT, "alice");
        int checked = 0;
        for (int i = 0; i < 10_000; i++) {
            checked +=
                    run(attempt(CLIENT, "user" + i, "123456"), Outcome.WRONG).isRejected() ? 0 : 1;
        }
        assertEquals(LIMITS.perAddress() + 5, checked, "and what is allowed in 15 seconds");
        assertTrue(begin(CLIENT, "bob", "right").isRejected());
        assertEquals(0, delayFor(CLIENT, "alice"), "a user who has logged in there before");
        assertEquals(0, delayFor("192.0.2.2", "bob"), "another client");
        clock.advance(Duration.ofMinutes(2));
        assertEquals(0, delayFor(CLIENT, "bob"));
    }

    @Test
    void countsAnIpv6SiteAsOneClient() {
        for (int i = 0; i < 5; i++) {
            fail("2001:db8:0:" + i + "::1", "alice", "guess " + i);
        }
        assertEquals(15, delayFor("2001:db8:0:9::9", "alice"));
        assertEquals(0, delayFor("2001:db8:1::1", "alice"), "another site");
    }

    /** Names that no user can have share one limit. */
    @Test
    void acceptsAnyName() {
        assertEquals(0, fail(CLIENT, "", "guess"));
        assertEquals(0, fail(CLIENT, "x".repeat(10_000), "guess 2"));
        assertEquals(2, fail(CLIENT, "a\r\nb", "guess 3"));
    }
}
