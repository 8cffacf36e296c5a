package io.culver.imap.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.throttle.Throttle;
import io.culver.accounts.throttle.ThrottlePeers;
import io.culver.imap.limits.LimitHits;
import io.culver.model.LoginName;
import io.culver.model.Secret;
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
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Honest users log in while others guess passwords at three front ends, in simulated time. */
class GuessingTest {

    /** The time for a message to the server and back, and for checking a password. */
    private static final Duration ROUND_TRIP = Duration.ofMillis(20);

    private static final Duration CHECK = Duration.ofMillis(80);
    private static final Duration PAUSE = Duration.ofSeconds(3);
    private static final int FRONT_ENDS = 3;
    private static final int ATTEMPTS_PER_CONNECTION = 3;
    private static final String OFFICE = "203.0.113.7";

    private final ManualClock clock = new ManualClock();
    private final Random random = new Random(1);
    private final PriorityQueue<Step> steps =
            new PriorityQueue<>(Comparator.comparing(Step::at).thenComparingInt(Step::number));
    private final Throttle node =
            new Throttle(ThrottlePeers.NONE, clock, new SecureRandom(), new SimpleMeterRegistry());
    private final List<AdmissionControl> frontEnds = frontEnds();
    private int numbered;
    private int guesses;

    private record Step(Instant at, int number, Runnable run) {}

    private List<AdmissionControl> frontEnds() {
        AdmissionConfig standard = AdmissionConfig.STANDARD;
        var config =
                new AdmissionConfig(
                        List.of(),
                        standard.connectionsPerMinute(),
                        standard.connectionsBeforeLogin(),
                        standard.connectionsPerUser(),
                        standard.connectionsPerUserAndAddress(),
                        standard.commandsPerSecond(),
                        standard.commandBurst(),
                        standard.searchesPerUser(),
                        standard.searchWait(),
                        standard.throttle());
        var hits = new LimitHits(new SimpleMeterRegistry());
        return IntStream.range(0, FRONT_ENDS)
                .mapToObj(i -> new AdmissionControl(config, clock, hits))
                .toList();
    }

    private void after(Duration time, Runnable step) {
        steps.add(new Step(clock.instant().plus(time), numbered++, step));
    }

    private void run(Duration time) {
        Instant end = clock.instant().plus(time);
        while (!steps.isEmpty() && !steps.element().at().isAfter(end)) {
            Step next = steps.remove();
            clock.advance(Duration.between(clock.instant(), next.at()));
            next.run().run();
        }
        clock.advance(Duration.between(clock.instant(), end));
    }

    /** Guesses on one connection after the other, for ever, with a pause after a refusal. */
    private void guess(InetAddress client, Supplier<String> users) {
        AdmissionControl frontEnd = frontEnds.get(random.nextInt(FRONT_ENDS));
        if (frontEnd.mayConnect(client)) {
            guess(client, frontEnd, ATTEMPTS_PER_CONNECTION, users);
        } else {
            after(PAUSE, () -> guess(client, users));
        }
    }

    private void guess(
            InetAddress client, AdmissionControl frontEnd, int attempts, Supplier<String> users) {
        if (attempts == 0) {
            after(ROUND_TRIP, () -> guess(client, users));
            return;
        }
        Secret password = Secret.of("guess " + random.nextLong());
        LoginAttempt attempt = frontEnd.attempt(client, users.get(), password);
        LoginDelay delay = node.begin(attempt);
        after(
                (delay.isRejected() ? PAUSE : delay.time().plus(CHECK)).plus(ROUND_TRIP),
                () -> {
                    if (!delay.isRejected()) {
                        guesses++;
                        node.end(attempt, Outcome.WRONG);
                    }
                    guess(client, frontEnd, attempts - 1, users);
                });
    }

    /** Logs in with the right password; returns how long that takes, or empty if it is refused. */
    private Optional<Duration> tryToLogIn(String address, String user) {
        InetAddress client = InetAddress.ofLiteral(address);
        AdmissionControl frontEnd = frontEnds.get(random.nextInt(FRONT_ENDS));
        if (!frontEnd.mayConnect(client)) {
            return Optional.empty();
        }
        LoginAttempt attempt = frontEnd.attempt(client, user, Secret.of("right"));
        LoginDelay delay = node.begin(attempt);
        if (delay.isRejected()) {
            return Optional.empty();
        }
        after(
                delay.time().plus(CHECK),
                () -> {
                    node.end(attempt, Outcome.RIGHT);
                    frontEnd.admit(client, new LoginName(user)).ifPresent(UserConnection::end);
                });
        return Optional.of(delay.time());
    }

    private Duration logIn(String address, String user) {
        return tryToLogIn(address, user)
                .orElseThrow(() -> new AssertionError(user + " is refused"));
    }

    /** Mail programs try again after a minute. */
    private void logInAtLast(String user, Set<String> loggedIn) {
        if (tryToLogIn(OFFICE, user).isPresent()) {
            loggedIn.add(user);
        } else {
            after(Duration.ofMinutes(1), () -> logInAtLast(user, loggedIn));
        }
    }

    @Test
    @Tag("slow")
    void admitsAUserWhosePasswordHundredAddressesGuess() {
        assertEquals(Duration.ZERO, logIn("198.51.100.1", "anna"));
        run(Duration.ofMinutes(1));
        for (int i = 0; i < 100; i++) {
            InetAddress client = InetAddress.ofLiteral("10.0." + i + ".1");
            IntStream.range(0, 2).forEach(_ -> guess(client, () -> "anna"));
        }
        for (int i = 0; i < 6; i++) {
            run(Duration.ofMinutes(10));
            assertEquals(Duration.ZERO, logIn("198.51.100.1", "anna"), "the known device");
            assertEquals(Duration.ZERO, logIn("192.0.2." + i, "anna"), "a new device");
        }
        int allowed = 100 * 5 + 20 + 60; // of each address, at once, and in an hour
        int inProgress = 200;
        assertTrue(guesses <= allowed + inProgress, () -> guesses + " guesses in an hour");
    }

    /** 250 of them have logged in there before, 49 have not; one has an infected computer. */
    @Test
    @Tag("slow")
    void admitsThreeHundredColleaguesBesideAnInfectedComputer() {
        for (int i = 0; i < 250; i++) {
            assertEquals(Duration.ZERO, logIn(OFFICE, "colleague" + i));
            run(Duration.ofSeconds(1));
        }
        for (int i = 0; i < 20; i++) {
            guess(InetAddress.ofLiteral(OFFICE), () -> user());
        }
        Duration longest = Duration.ZERO;
        for (int i = 0; i < 299; i++) {
            run(Duration.ofSeconds(20));
            Duration waited = logIn(OFFICE, "colleague" + i);
            longest = longest.compareTo(waited) < 0 ? waited : longest;
        }
        assertTrue(longest.compareTo(ThrottleLimits.STANDARD.maxDelay()) <= 0, longest::toString);
        long minutes = 299 * 20 / 60;
        assertTrue(guesses < 270 * minutes, () -> guesses + " guesses");
    }

    /** All nodes were restarted at once, and know nobody. */
    @Test
    void admitsThemInTheEndIfNobodyIsKnown() {
        for (int i = 0; i < 20; i++) {
            guess(InetAddress.ofLiteral(OFFICE), () -> user());
        }
        run(Duration.ofMinutes(5));
        Set<String> loggedIn = new HashSet<>();
        for (int i = 0; i < 299; i++) {
            String user = "colleague" + i;
            after(Duration.ofMillis(random.nextInt(60_000)), () -> logInAtLast(user, loggedIn));
        }
        run(Duration.ofMinutes(15));
        assertEquals(299, loggedIn.size());
    }

    /** Half of the guesses are at colleagues. */
    private String user() {
        return random.nextBoolean()
                ? "colleague" + random.nextInt(300)
                : "stranger" + random.nextInt(100_000);
    }
}
