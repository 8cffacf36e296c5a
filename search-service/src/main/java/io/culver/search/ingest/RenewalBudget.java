package io.culver.search.ingest;

import io.culver.model.DataSize;
import io.culver.runtime.TokenBucket;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Bounds how fast a node reads mail to renew its indexes. After an upgrade that is all mail, and
 * most of it is in the bucket. Thread-safe.
 */
public final class RenewalBudget {
    /** A message counts as at least this, which bounds the number of requests, too. */
    static final long LEAST_OCTETS = 32 << 10;

    /** An idle node saves up for this long, so that a small account is renewed at once. */
    static final Duration SAVED = Duration.ofSeconds(10);

    private final TokenBucket octets;

    public RenewalBudget(DataSize perSecond, LongSupplier nanos) {
        double saved = (double) perSecond.octets() * (double) SAVED.toSeconds();
        octets = new TokenBucket(saved, SAVED, saved, nanos);
    }

    void count(long messageOctets) {
        octets.take((double) Math.max(messageOctets, LEAST_OCTETS));
    }

    /** The time until more may be read. */
    Duration debt() {
        return octets.timeUntil(0);
    }

    void await() throws InterruptedException {
        for (Duration left = debt(); left.isPositive(); left = debt()) {
            Thread.sleep(left);
        }
    }
}
