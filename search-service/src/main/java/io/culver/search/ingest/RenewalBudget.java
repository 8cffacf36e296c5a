package io.culver.search.ingest;

import io.culver.model.DataSize;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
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

    private final DataSize perSecond;
    private final LongSupplier nanos;

    /** The time up to which the budget is spent. */
    private long spentUntil;

    public RenewalBudget(DataSize perSecond, LongSupplier nanos) {
        this.perSecond = perSecond;
        this.nanos = nanos;
        spentUntil = nanos.getAsLong() - SAVED.toNanos();
    }

    synchronized void count(long messageOctets) {
        spentUntil =
                Math.max(spentUntil, nanos.getAsLong() - SAVED.toNanos())
                        + TimeUnit.SECONDS.toNanos(Math.max(messageOctets, LEAST_OCTETS))
                                / perSecond.octets();
    }

    /** The time until more may be read. */
    synchronized Duration debt() {
        return Duration.ofNanos(Math.max(0, spentUntil - nanos.getAsLong()));
    }

    void await() throws InterruptedException {
        for (Duration left = debt(); left.isPositive(); left = debt()) {
            Thread.sleep(left);
        }
    }
}
