package io.culver.runtime.schedule;

import io.culver.runtime.TokenBucket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * What one account may take of a process. Its caps always hold. A debt in its budget matters only
 * while other work waits: its long work then goes later. Thread-safe.
 */
final class Share {
    /** An account earns this part of the cores' time. */
    private static final int ONE_IN = 8;

    /** The computing that an account can do before it is in debt. */
    static final Duration BURST = Duration.ofMillis(20);

    /** Debt is forgiven beyond what is paid in this time: most was for cores that nobody wanted. */
    static final Duration LONGEST_DEBT = Duration.ofSeconds(1);

    /** The queries that an account may have at search nodes. */
    static final int QUERIES = 4;

    /** This many requests at once are more than the devices of one person send. */
    static final int CROWD = 32;

    /** Each step of the account needs one of these, which are half of a node's slots. */
    final Turns slots;

    /** A long step needs one of these first, so that it leaves slots to cheap commands. */
    final Turns longSlots;

    final Turns queries = new Turns(QUERIES);

    /** How many requests use the share, whether they compute or wait. */
    final AtomicInteger requests = new AtomicInteger();

    private final TokenBucket budget;

    Share(int cores, LongSupplier clock) {
        slots = new Turns(Workload.slots(cores) / 2);
        longSlots = new Turns(Workload.slots(cores) / 4);
        budget = new TokenBucket(cores, Duration.ofNanos(ONE_IN), (double) BURST.toNanos(), clock);
    }

    /** The nanoseconds that the account needs to pay its debt. */
    long debt() {
        return Math.min(budget.timeUntil(0).toNanos(), LONGEST_DEBT.toNanos());
    }

    void charge(long nanosOfComputing) {
        if (debt() < LONGEST_DEBT.toNanos()) {
            budget.take((double) nanosOfComputing);
        }
    }

    boolean isCrowded() {
        return requests.get() >= CROWD;
    }

    /** How many of the account's calls wait for one of its caps. */
    int waiting() {
        return slots.waiting() + longSlots.waiting() + queries.waiting();
    }
}
