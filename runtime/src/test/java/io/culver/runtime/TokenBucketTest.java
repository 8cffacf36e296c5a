package io.culver.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TokenBucketTest {
    /** It begins just before it overflows, as {@code System.nanoTime} may. */
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1000);

    /** Earns a token in ten seconds. */
    private final TokenBucket bucket = new TokenBucket(6, Duration.ofMinutes(1), 3, nanos::get);

    private void pass(long seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void aRefusalTakesNothing() {
        assertTrue(bucket.tryTake(2));
        assertFalse(bucket.tryTake(1.5));
        assertTrue(bucket.tryTake(1));
        assertFalse(bucket.tryTake(0.01));
    }

    @Test
    void shortStepsEarnExactlyTheRate() {
        bucket.take(3);
        for (int second = 0; second < 10; second++) {
            assertFalse(bucket.tryTake(1));
            assertEquals(Duration.ofSeconds(10 - second), bucket.timeUntil(1));
            pass(1);
        }
        assertTrue(bucket.tryTake(1));
    }

    @Test
    void neitherTimeNorRefundsExceedTheBurst() {
        pass(3600);
        assertEquals(3, bucket.available());
        bucket.take(2);
        bucket.giveBack(1);
        assertEquals(2, bucket.available());
        bucket.giveBack(5);
        assertEquals(3, bucket.available());
    }

    @Test
    void eachDebtorWaitsForAllDebt() {
        assertEquals(Duration.ZERO, bucket.take(3));
        assertEquals(Duration.ofSeconds(10), bucket.take(1));
        assertEquals(Duration.ofSeconds(30), bucket.take(2));
        assertEquals(-3, bucket.available());
        pass(30);
        assertEquals(Duration.ZERO, bucket.timeUntil(0));
    }

    @Test
    void aNewRateDoesNotChangeThePast() {
        bucket.take(5);
        pass(10);
        bucket.changeRate(60);
        assertEquals(Duration.ofSeconds(1), bucket.timeUntil(0));
    }

    @Test
    void aClockThatIsSetBackNeitherCostsNorStopsTheBucket() {
        bucket.take(3);
        pass(-3600);
        assertEquals(0, bucket.available());
        pass(10);
        assertEquals(1, bucket.available());
    }

    @Test
    void aQuietTimeDoesNotAllowTwoInOnePeriod() {
        var warnings = TokenBucket.oncePer(Duration.ofMinutes(1), nanos::get);
        pass(3600);
        assertTrue(warnings.tryTake(1));
        pass(59);
        assertFalse(warnings.tryTake(1));
        pass(1);
        assertTrue(warnings.tryTake(1));
    }

    @Test
    void threadsTakeEachTokenOnce() {
        var shared = TokenBucket.withoutRate(20_000);
        var taken =
                Parallel.map(
                        4,
                        Collections.nCopies(4, 10_000),
                        tries -> IntStream.range(0, tries).filter(_ -> shared.tryTake(1)).count());
        assertEquals(20_000, taken.stream().mapToLong(it -> it).sum());
    }
}
