package io.culver.runtime.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DelaysTest {
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final Delays delays = new Delays();
    private long now;

    private void probe(int count, Duration delay) {
        for (int i = 0; i < count; i++, now += SECOND) {
            delays.answered(delays.begin(now), now + delay.toNanos());
        }
    }

    @Test
    void aPauseOfThreeProbesChangesNothing() {
        probe(7, Duration.ofMillis(1));
        probe(3, Duration.ofSeconds(2));
        assertEquals(Duration.ofMillis(1), delays.latency(now).median());
        assertEquals(Duration.ofSeconds(2), delays.last(now));
        probe(1, Duration.ofSeconds(2));
        assertEquals(Duration.ofSeconds(2), delays.latency(now).median());
    }

    @Test
    void aNodeThatNeverAnswersFails() {
        for (int i = 0; i < 100; i++, now += SECOND) {
            var _ = delays.begin(now);
        }
        assertTrue(Slowness.isFailing(delays.latency(now).median()));
    }

    private int slowSeconds() {
        return delays.latency(now).slowSeconds();
    }

    private void probeAndTick(int count, Duration delay) {
        for (int i = 0; i < count; i++) {
            probe(1, delay);
            delays.tick(now);
        }
    }

    @Test
    void aSlowSecondCountsForAMinute() {
        probeAndTick(1, Duration.ofMillis(500));
        probeAndTick(59, Duration.ofMillis(499));
        assertEquals(1, slowSeconds());
        probeAndTick(1, Duration.ZERO);
        assertEquals(0, slowSeconds());
    }

    @Test
    void timeWithoutAConnectionCountsOnlyIfTheNodeFellSilentFirst() {
        probeAndTick(1, Duration.ZERO);
        delays.tickUnconnected();
        assertEquals(0, slowSeconds());
        probeAndTick(4, Duration.ofSeconds(1));
        delays.tickUnconnected();
        assertEquals(5, slowSeconds());
        assertEquals(Duration.ZERO, delays.latency(now).median());
    }

    @Test
    void ignoresResultsOfForgottenProbesAndSecondResults() {
        long forgotten = delays.begin(now);
        probe(6, Duration.ofMillis(1));
        long last = delays.begin(now);
        delays.failed(forgotten);
        delays.answered(last, now + 5);
        delays.failed(last);
        assertEquals(Duration.ofNanos(5), delays.last(now));
    }
}
