package io.culver.runtime.schedule;

import io.culver.model.AccountId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Spaces out the slices of an account's long requests. That applies only while the account runs
 * several at once, and another one has just sent a request. Times are in nanoseconds. Thread-safe.
 */
public final class ProcessorShares {
    /** One account gets this part of the cores. */
    static final int ONE_IN = 8;

    /** Shares apply for this long after a request of an account that has no long one. */
    static final Duration OTHERS_ACTIVE = Duration.ofSeconds(1);

    /**
     * The shortest pause. {@code Thread.yield} would let two long requests pass a carrier back and
     * forth, while new ones wait.
     */
    static final Duration LEAST_PAUSE = Duration.ofNanos(20_000);

    /** Slices of a user that may wait when a further request begins. */
    static final int QUEUED = 4;

    /** After this time, a request begins anyway: well before its caller's deadline. */
    static final Duration ADMISSION = Duration.ofSeconds(3);

    private static final Duration ADMISSION_CHECK = Duration.ofMillis(50);

    public static final ProcessorShares OF_THIS_PROCESS =
            new ProcessorShares(
                    Runtime.getRuntime().availableProcessors(),
                    System::nanoTime,
                    ProcessorShares::park);

    private final int cores;
    private final LongSupplier clock;
    private final LongConsumer pause;
    private final LongAdder progress = new LongAdder();
    private final LongAdder delayed = new LongAdder();

    /** Has the users with long requests. */
    private final Map<Object, Share> shares = new ConcurrentHashMap<>();

    private volatile long lastShortRequest;

    public ProcessorShares(int cores, LongSupplier clock, LongConsumer pause) {
        this.cores = cores;
        this.clock = clock;
        this.pause = pause;
        lastShortRequest = clock.getAsLong() - OTHERS_ACTIVE.toNanos();
    }

    /**
     * A thread of the network must not wait, and the system shares the processor among platform
     * threads anyway.
     */
    private static void park(long nanos) {
        if (Thread.currentThread().isVirtual()) {
            LockSupport.parkNanos(nanos);
        }
    }

    /** Counts up whenever a request begins or gives way. */
    public long progress() {
        return progress.sum();
    }

    /** For how long requests have waited because their accounts had used up their shares. */
    public Duration delayed() {
        return Duration.ofNanos(delayed.sum());
    }

    long now() {
        return clock.getAsLong();
    }

    void noteProgress() {
        progress.increment();
    }

    void noteRequest(AccountId user) {
        if (!shares.containsKey(user)) {
            lastShortRequest = now();
        }
    }

    void admit(Object user, Consumer<Runnable> waiting) {
        Share share = shares.get(user);
        for (long waited = 0;
                share != null && waited < ADMISSION.toNanos() && !share.admits();
                waited += ADMISSION_CHECK.toNanos()) {
            waiting.accept(() -> pause(ADMISSION_CHECK.toNanos()));
        }
    }

    /** Begins a long request. */
    Share join(Object user) {
        return shares.compute(
                user, (_, known) -> (known == null ? new Share(user) : known).counted(1));
    }

    void pause(long delay) {
        noteProgress();
        delayed.add(delay);
        pause.accept(Math.max(delay, LEAST_PAUSE.toNanos()));
    }

    /** The long requests of one user. */
    final class Share {
        private final Object user;
        private int requests;

        /** When the user's next slice may begin. */
        private long next = now();

        private Share(Object user) {
            this.user = user;
        }

        private synchronized Share counted(int more) {
            requests += more;
            return this;
        }

        private synchronized boolean isUnused() {
            return requests == 0;
        }

        /** Reserves the next slice of a request, and returns the time until then. */
        synchronized long delayAfter(long spent) {
            long now = now();
            long delay = applies(now) ? Math.max(0, next - now) : 0;
            next = now + delay + cost(spent);
            return delay;
        }

        /** Reserves a slice for a new request, unless too many are reserved. */
        synchronized boolean admits() {
            long now = now();
            if (!applies(now)) {
                return true;
            }
            boolean hasRoom = next - now < cost(QUEUED * Effort.SLICE.toNanos());
            if (hasRoom) {
                next = Math.max(next - now, 0) + now + cost(Effort.SLICE.toNanos());
            }
            return hasRoom;
        }

        private boolean applies(long now) {
            return requests > 1 && now - lastShortRequest < OTHERS_ACTIVE.toNanos();
        }

        /** The time in which a user earns this much computing. */
        private long cost(long computing) {
            return computing * ONE_IN / cores;
        }

        void leave() {
            shares.computeIfPresent(user, (_, _) -> counted(-1).isUnused() ? null : this);
        }
    }
}
