package io.culver.model.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunningTimeTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration RETENTION = Duration.ofDays(14);
    private static final Instant BEGIN = Instant.parse("2030-01-01T00:00:00Z");

    private Instant truth = BEGIN;
    private Optional<String> row = Optional.empty();
    private final List<Node> nodes = new ArrayList<>();
    private final Node node = new Node();

    private final class Node {
        Duration error = Duration.ZERO;
        MachineClock clock = process();

        Node() {
            nodes.add(this);
            beat();
        }

        MachineClock process() {
            InstantSource wrong = () -> truth.plus(error);
            return new MachineClock(
                    wrong.withZone(ZoneOffset.UTC), () -> Duration.between(BEGIN, truth).toNanos());
        }

        void beat() {
            row = Optional.of(clock.steady().resume(row.map(ClockHistory::parse)).text());
        }

        void setAhead(Duration time) {
            error = time;
            beat();
        }

        void restart() {
            clock = process();
            beat();
        }

        boolean hasExpired(Instant stored) {
            return clock.steady().hasPassed(RETENTION, stored);
        }

        Duration behind() {
            return Duration.between(clock.steady().nowFor(RETENTION), clock.instant());
        }
    }

    private void run(Duration time) {
        for (long hours = time.toHours(); hours > 0; hours--) {
            truth = truth.plus(HOUR);
            nodes.forEach(Node::beat);
        }
    }

    private void outage(Duration time) {
        truth = truth.plus(time);
        nodes.forEach(Node::restart);
    }

    private void catchUp() {
        row = row.map(it -> ClockHistory.parse(it).caughtUp().text());
        node.beat();
    }

    private void assertExpiresAfter(Duration time, Instant stored) {
        run(time.minus(HOUR));
        nodes.forEach(it -> assertFalse(it.hasExpired(stored)));
        run(HOUR.multipliedBy(2));
        nodes.forEach(it -> assertTrue(it.hasExpired(stored)));
    }

    @Test
    void followsARightClockAlsoOverARestart() {
        run(HOUR);
        outage(Duration.ofMinutes(1));

        assertEquals(truth.minus(RETENTION), node.clock.steady().ago(RETENTION));
    }

    @ParameterizedTest
    @ValueSource(longs = {12, -12, 24 * 365, -24 * 365})
    void whatWasStoredBeforeAJumpGetsItsWholeTime(long hours) {
        Instant stored = node.clock.instant();
        run(HOUR.multipliedBy(24));
        node.setAhead(Duration.ofHours(hours));
        run(HOUR.multipliedBy(24));
        node.setAhead(Duration.ZERO);

        assertExpiresAfter(RETENTION.minusDays(2), stored);
    }

    @ParameterizedTest
    @ValueSource(longs = {12, -12, 24 * 365, -24 * 365})
    void whatAWrongClockHasStoredGetsItsWholeTime(long hours) {
        node.setAhead(Duration.ofHours(hours));
        Instant stored = node.clock.instant();
        run(HOUR);
        node.setAhead(Duration.ZERO);
        run(RETENTION.minus(HOUR.multipliedBy(2)));
        assertFalse(node.hasExpired(stored));

        run(HOUR.multipliedBy(14));
        assertTrue(node.hasExpired(stored));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void oneWrongNodeNeitherShortensNorStopsTheTime(int years) {
        var wrong = new Node();
        wrong.setAhead(YEAR.multipliedBy(years));
        run(HOUR);

        assertExpiresAfter(RETENTION, node.clock.instant());
        assertExpiresAfter(RETENTION, wrong.clock.instant());
    }

    @Test
    void catchesUpWithAnOutageWithinTheRetention() {
        Instant stored = truth;
        run(Duration.ofDays(10));
        outage(YEAR);
        assertEquals(YEAR, node.behind());

        assertExpiresAfter(Duration.ofDays(4), stored);
        run(Duration.ofDays(10));
        assertEquals(Duration.ZERO, node.behind());
    }

    @Test
    void aJumpOfTheMonotonicClockCountsAsNothing() {
        Instant stored = truth;
        truth = truth.plus(YEAR);

        assertExpiresAfter(RETENTION, stored);
    }

    @Test
    void catchingUpEndsTheDelayOfAnOutage() {
        node.setAhead(YEAR.multipliedBy(3));
        run(HOUR);
        node.error = Duration.ZERO;
        outage(HOUR);
        outage(YEAR);
        catchUp();

        assertEquals(Duration.ZERO, node.behind());
    }

    @Test
    void catchingUpSparesWhatAClockHasStoredThatWasBehind() {
        run(HOUR);
        node.setAhead(YEAR.negated());
        Instant stored = node.clock.instant();
        node.setAhead(Duration.ZERO);
        catchUp();

        assertExpiresAfter(RETENTION, stored);
    }

    @Test
    void aMachineThatIsOffEachNightStillPurges() {
        for (int day = 0; day < 200; day++) {
            run(HOUR.multipliedBy(12));
            outage(HOUR.multipliedBy(12));
        }

        assertTrue(
                node.behind().toDays() >= 14 && node.behind().toDays() <= 20,
                node.behind()::toString);
        assertEquals(ClockHistory.ERAS, ClockHistory.parse(row.orElseThrow()).eras().size());
    }

    @Test
    void nothingIsOldBeforeTheHistoryIsRead() {
        assertFalse(node.process().steady().hasPassed(RETENTION, truth.minus(YEAR)));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void noJumpsAndRestartsLetAnythingExpireEarly(long seed) {
        record Stored(Instant shown, Instant truly) {}
        var random = new Random(seed);
        var _ = new Node();
        List<Stored> kept = new ArrayList<>();
        for (int step = 0; step < 300; step++) {
            Node any = nodes.get(random.nextInt(2));
            long far = random.nextBoolean() ? 48 : 10_000;
            switch (random.nextInt(8)) {
                case 0, 1 -> any.setAhead(Duration.ofHours(random.nextLong(-far, far)));
                case 2, 3 -> any.setAhead(Duration.ZERO);
                case 4 -> outage(Duration.ofHours(random.nextLong(far / 10)));
                default -> kept.add(new Stored(any.clock.instant(), truth));
            }
            run(Duration.ofHours(random.nextInt(30)));
            kept.removeIf(it -> it.truly.isBefore(truth.minus(RETENTION).plus(HOUR)));
            kept.forEach(it -> assertFalse(any.hasExpired(it.shown), it::toString));
        }
    }

    @Test
    void onlyLeasesFollowAStepForwardAndNothingFollowsOneBack() {
        Clock monotonic = Clocks.monotonic(node.clock);
        Clock leases = Clocks.neverBack(node.clock);

        node.setAhead(HOUR);
        assertEquals(BEGIN, monotonic.instant());
        assertEquals(BEGIN.plus(HOUR), leases.instant());

        node.setAhead(YEAR.negated());
        run(HOUR);
        assertEquals(BEGIN.plus(HOUR), monotonic.instant());
        assertEquals(BEGIN.plus(HOUR).plus(HOUR), leases.instant());
    }
}
