package io.culver.search.ingest;

import io.culver.model.Doubling;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * Computes the delay before a retry. It doubles with each failure up to a limit, and has a random
 * part, so that nodes that failed together do not retry together.
 *
 * @param first the longest delay after the first failure
 * @param most the longest delay after any failure
 */
record Backoff(Duration first, Duration most, RandomGenerator random) {

    /**
     * The delay after a number of failures in a row: a random time between half and all of the
     * longest delay, which is {@code first} and doubles with each further failure up to {@code
     * most}.
     */
    Duration after(int failures) {
        long nanos = new Doubling(first, most).after(failures).toNanos();
        return Duration.ofNanos(nanos - random.nextLong(nanos / 2 + 1));
    }
}
