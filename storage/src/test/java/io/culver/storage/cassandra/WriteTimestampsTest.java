package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WriteTimestampsTest {
    private static final long YEAR = Duration.ofDays(365).toMillis();
    private static final List<String> RING = List.of("a", "b", "c");

    private long millis = 57 * YEAR;
    private long error;
    private final WriteTimestamps timestamps =
            new WriteTimestamps(
                    () -> (millis + error) * 1_000, () -> TimeUnit.MILLISECONDS.toNanos(millis));

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void followsTheRingWhileThisClockIsWrong(int years) {
        RING.forEach(it -> timestamps.saw(it, millis));
        timestamps.follow(RING);
        error = years * YEAR;
        millis += 5;

        assertEquals(millis * 1_000, timestamps.next());
        assertEquals(millis * 1_000 + 1, timestamps.next());
    }

    @Test
    void oneWrongNodeChangesNothing() {
        timestamps.saw("a", millis + YEAR);
        timestamps.follow(RING);
        assertEquals(millis * 1_000, timestamps.next());

        timestamps.saw("b", millis + 2_000);
        timestamps.follow(RING);
        millis++;
        assertEquals(millis * 1_000, timestamps.next());
    }

    @Test
    void ascendsOverASmallStepBackButReturnsFromAWrongYear() {
        long first = timestamps.next();
        error = -10_000;
        assertEquals(first + 1, timestamps.next());

        error = YEAR;
        var _ = timestamps.next();
        error = 0;
        assertEquals(millis * 1_000, timestamps.next());
    }
}
