package io.culver.perf.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
class LoadTest {
    private static final long SECOND = 1_000_000_000;

    /** Of work at the edges, the rate counts what ended in time; the durations, what began. */
    @Test
    void countsOnlyTheMeasuredTime() {
        var warmUp = new Load.Done("FETCH", 0, 9 * SECOND);
        var across = new Load.Done("FETCH", 9 * SECOND, 11 * SECOND);
        var within = new Load.Done("FETCH", 11 * SECOND, 12 * SECOND);
        var late = new Load.Done("SEARCH", 12 * SECOND, 15 * SECOND);

        Load.Outcome outcome =
                Load.outcome(List.of(warmUp, across, within, late), 10 * SECOND, 14 * SECOND);

        assertEquals(0.5, outcome.perSecond());
        assertEquals(
                Map.of("FETCH", List.of(1_000.0), "SEARCH", List.of(3_000.0)), outcome.millis());
    }

    @Test
    void closesTheOthersIfAClientCannotConnect() {
        var closed = new AtomicInteger();
        var load = new Load(3, Duration.ZERO, Duration.ofMinutes(1));

        assertThrows(
                IllegalStateException.class, () -> load.run(number -> new Failing(number, closed)));
        assertEquals(2, closed.get());
    }

    /** The third client cannot connect. */
    private record Failing(int number, AtomicInteger closed) implements Load.Client {
        Failing {
            if (number == 2) {
                throw new IllegalStateException("refused");
            }
        }

        @Override
        public String work() {
            throw new IllegalStateException("closed by the server");
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }

    /** The load would last a day, so the test ends only if the first failure ends all work. */
    @Test
    @Timeout(600)
    void reportsFailedWorkAndClosesAllClients() {
        var closed = new AtomicInteger();
        var load = new Load(2, Duration.ZERO, Duration.ofDays(1));
        Load.Connector oneFails =
                number -> number == 1 ? new Failing(number, closed) : new Working(closed);

        var failure = assertThrows(IllegalStateException.class, () -> load.run(oneFails));
        assertEquals(
                "a client failed: java.lang.IllegalStateException: closed by the server",
                failure.getMessage());
        assertEquals(2, closed.get());
    }

    private record Working(AtomicInteger closed) implements Load.Client {
        @Override
        public String work() {
            return "NOOP";
        }

        @Override
        public void close() {
            closed.incrementAndGet();
        }
    }
}
