package io.culver.runtime.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One caller probes its nodes as the balancer does, in simulated time. A node is a function from
 * the time at which a probe is sent to its delay, both in milliseconds.
 */
class PausingNodesTest {
    private static final LongUnaryOperator HEALTHY = pausing(0, 1000);

    /** A connection is closed after a silence of this many ticks. */
    private static final int SILENCE = 3;

    private final Outliers<Integer> outliers = new Outliers<>();
    private final Map<Integer, Probed> probed = new HashMap<>();
    private long now;

    private final class Probed {
        private final Delays delays = new Delays();

        /** When each open probe is answered, by its number. */
        private final Map<Long, Long> answers = new HashMap<>();

        boolean isConnected() {
            answers.entrySet().stream()
                    .filter(it -> it.getValue() <= now)
                    .forEach(it -> delays.answered(it.getKey(), nanos(it.getValue())));
            answers.values().removeIf(it -> it <= now);
            return answers.size() < SILENCE;
        }

        void send(long delay) {
            answers.put(delays.begin(nanos(now)), now + delay);
        }
    }

    private static long nanos(long millis) {
        return Duration.ofMillis(millis).toNanos();
    }

    /** A node that is stopped at the beginning of each period. */
    private static LongUnaryOperator pausing(long pause, long period) {
        return time -> Math.max(1, pause - time % period);
    }

    /** Returns the ejected nodes of each second. */
    private List<List<Integer>> run(int seconds, LongUnaryOperator... nodes) {
        List<List<Integer>> ejected = new ArrayList<>();
        for (int i = 0; i < seconds; i++, now += 1000) {
            Map<Integer, Latency> connected = new HashMap<>();
            for (int number = 0; number < nodes.length; number++) {
                Probed node = probed.computeIfAbsent(number, _ -> new Probed());
                if (node.isConnected()) {
                    node.delays.tick(nanos(now));
                    connected.put(number, node.delays.latency(nanos(now)));
                    node.send(nodes[number].applyAsLong(now));
                } else {
                    node.delays.tickUnconnected();
                }
            }
            ejected.add(outliers.tick(connected, probed.keySet()));
        }
        return ejected;
    }

    private static void assertAlways(List<Integer> expected, List<List<Integer>> ejected) {
        assertEquals(List.of(expected), ejected.stream().distinct().toList());
    }

    @ParameterizedTest
    @CsvSource({"5000, 15000", "2300, 6000", "1000, 3000", "3500, 10000", "8000, 20000"})
    void aNodeThatKeepsPausingGoesWithinAMinuteAndStaysOut(long pause, long period) {
        var _ = run(60, HEALTHY, pausing(pause, period));
        assertAlways(List.of(1), run(3600, HEALTHY, pausing(pause, period)));
        assertEquals(List.of(), run(30, HEALTHY, HEALTHY).getLast());
    }

    @Test
    void aNodeWithLongPausesStaysOutOnceItsHoldHasGrown() {
        var _ = run(300, HEALTHY, pausing(15_000, 50_000));
        assertAlways(List.of(1), run(3600, HEALTHY, pausing(15_000, 50_000)));
    }

    @ParameterizedTest
    @ValueSource(longs = {200, 1000, 2000})
    void aSteadilySlowNodeGoesWithinTenSeconds(long delay) {
        var _ = run(60, HEALTHY, HEALTHY);
        assertEquals(List.of(1), run(10, HEALTHY, _ -> delay).getLast());
    }

    @Test
    void aNodeThatHasJustRecoveredShieldsNoSlowOne() {
        for (int relapse = 0; relapse < 3; relapse++) {
            assertEquals(List.of(), run(60, HEALTHY, HEALTHY).getLast());
            assertEquals(List.of(0), run(15, _ -> 1000, HEALTHY).getLast());
        }
        assertAlways(List.of(0), run(6, HEALTHY, HEALTHY));
        assertEquals(List.of(1), run(10, HEALTHY, _ -> 1000).getLast());
    }

    @ParameterizedTest
    @CsvSource({"11, false", "12, true"})
    void aNodeMayBeSlowInLessThanAFifthOfTheMinute(int seconds, boolean isEjected) {
        LongUnaryOperator node =
                time -> time % 3000 == 0 && time % 60_000 < seconds * 3000L ? 500 : 1;
        assertEquals(isEjected, run(600, HEALTHY, node).contains(List.of(1)));
    }

    @ParameterizedTest
    @CsvSource({"12000, false", "15000, true"})
    void anOutlierIsSlowFiveTimesAsOftenAsTheOthers(long period, boolean isEjected) {
        LongUnaryOperator other = pausing(1000, period);
        var _ = run(60, other, HEALTHY);
        assertEquals(isEjected, run(600, other, pausing(1000, 3000)).contains(List.of(1)));
    }

    @Test
    void oneLongSilenceAndOneLateProbeAfterItEjectNobody() {
        assertAlways(List.of(), run(40, HEALTHY, pausing(30_000, 60_000)));
        assertAlways(List.of(), run(1, HEALTHY, _ -> 900));
        assertAlways(List.of(), run(60, HEALTHY, HEALTHY));
    }

    @Test
    void theSecondsOfAnEarlierFaultDoNotCountWhenAllBecomeSlow() {
        assertAlways(List.of(), run(40, HEALTHY, pausing(30_000, 60_000)));
        assertAlways(List.of(), run(60, _ -> 2000, _ -> 2000));
    }

    @Test
    void nobodyGoesIfAllKeepPausingInTurn() {
        LongUnaryOperator first = pausing(5000, 15_000);
        assertAlways(
                List.of(),
                run(
                        3600,
                        first,
                        it -> first.applyAsLong(it + 10_000),
                        it -> first.applyAsLong(it + 5000)));
    }

    /** No two in a row are late, so that no node is steadily slow. */
    @Test
    void nobodyGoesOnABusyMachineWhereEachTenthProbeIsLate() {
        var random = new Random(1);
        LongUnaryOperator busy =
                time -> time % 2000 == 0 && random.nextInt(5) == 0 ? 900 : random.nextInt(100);
        assertAlways(List.of(), run(3600, busy, busy, busy));
    }

    /** Each of its pauses begins while it waits for the answer of the same node. */
    @Test
    void aCallerThatKeepsPausingEjectsNobody() {
        for (int pause = 0; pause < 100; pause++) {
            assertAlways(List.of(), run(9, HEALTHY, HEALTHY));
            assertAlways(List.of(), run(1, HEALTHY, _ -> 5000));
            now += 5000;
        }
    }
}
