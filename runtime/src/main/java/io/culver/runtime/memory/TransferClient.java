package io.culver.runtime.memory;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/**
 * A connection or call as {@link TransferMemory} knows it: its user, its leases, and its pace. A
 * client is <i>slow</i> if Culver waits for it for a second during one MiB, in either direction.
 *
 * <p>Each protocol puts {@link #beginWait} and {@link #endWait} around its waits for the client.
 * Only in between can the client lose its leases to others. Thread-safe, except where a method says
 * otherwise.
 */
public final class TransferClient implements AutoCloseable {
    /** The octets over which the pace is measured: more than two kernels buffer at first. */
    public static final int PACE_OCTETS = 1 << 20;

    /** How long Culver may wait during those for a client that is fast. */
    public static final Duration PACE_WAIT = Duration.ofSeconds(1);

    private static final ScopedValue<TransferClient> CURRENT = ScopedValue.newInstance();

    private enum Pace {
        UNKNOWN,
        FAST,
        SLOW
    }

    final Runnable end;
    private final TransferMemory memory;
    private final Deque<Runnable> buffers = new ArrayDeque<>(0);
    volatile Object user;
    long needed;
    long forSpeed;
    boolean isClosed;
    private volatile Pace pace = Pace.UNKNOWN;
    private volatile int waits;
    private volatile long silentSince;
    private volatile long waitedNanos;
    private long octets;
    private long unproven;

    /**
     * Creates a client without leases.
     *
     * @param user is compared by {@code equals}: an account, or an address before the login
     * @param end frees the client's buffers after it has lost its leases. It runs on the winner's
     *     thread, which may be an event loop, so it must not block.
     */
    public TransferClient(TransferMemory memory, Object user, Runnable end) {
        this.memory = memory;
        this.user = user;
        this.end = end;
    }

    /** The client that this thread serves, or else a new one that is never waited for. */
    public static TransferClient current() {
        return CURRENT.isBound()
                ? CURRENT.get()
                : new TransferClient(TransferMemory.OF_THIS_PROCESS, new Object(), () -> {});
    }

    /** Runs work with this client as the {@link #current} one. */
    public void serve(Runnable work) {
        ScopedValue.where(CURRENT, this).run(work);
    }

    /** As {@link #serve(Runnable)}, with a result. */
    public <T> T answer(Supplier<T> work) {
        return ScopedValue.where(CURRENT, this).call(work::get);
    }

    /** Names the user, also for the leases that the client has. */
    public void chargeTo(Object other) {
        if (!other.equals(user)) {
            change(() -> user = other);
        }
    }

    /** A lease without which the transfer cannot continue. Others may be ended for it. */
    public Lease lease() {
        return new Lease(this, false);
    }

    /** A lease for larger buffers. It grows only into free room, and never for a slow client. */
    public Lease leaseForSpeed() {
        return new Lease(this, true);
    }

    boolean take(long more, boolean isForSpeed) {
        return isForSpeed ? memory.takeForSpeed(this, more) : memory.take(this, more);
    }

    void release(long fewer, boolean isForSpeed) {
        change(isForSpeed ? () -> forSpeed -= fewer : () -> needed -= fewer);
    }

    /** Changes what the budget sorts clients by. Returns false if the client is closed. */
    @CanIgnoreReturnValue
    boolean change(Runnable change) {
        synchronized (memory) {
            if (!isClosed) {
                memory.holdings.remove(this);
                change.run();
                memory.holdings.add(this);
                return true;
            }
            return false;
        }
    }

    /** Culver now waits for the client to send or read. A wait of each direction can overlap. */
    public void beginWait() {
        change(() -> countWaits(1));
    }

    /**
     * Ends a wait. Returns false if the client has lost its leases: the transfer must then fail.
     */
    @CanIgnoreReturnValue
    public boolean endWait() {
        return change(() -> countWaits(-1));
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // only reads go without the lock
    private void countWaits(int more) {
        waitedNanos += silentNanos();
        silentSince = memory.nanoClock.getAsLong();
        waits += more;
    }

    boolean isAwaited() {
        return waits > 0;
    }

    long silentNanos() {
        return isAwaited() ? memory.nanoClock.getAsLong() - silentSince : 0;
    }

    /** Counts octets that the client has sent or taken. For one thread at a time. */
    public void count(long more) {
        octets += more;
        if (octets >= PACE_OCTETS) {
            unproven -= octets;
            octets = 0;
            synchronized (memory) {
                Pace unlessSlow = unproven < 0 ? Pace.FAST : Pace.UNKNOWN;
                pace = patienceNanos() > 0 ? unlessSlow : Pace.SLOW;
                waitedNanos = 0;
            }
        }
    }

    /** The next octets prove no speed, because the kernel takes them at once. */
    public void doubtSpeedOf(long nextOctets) {
        unproven = nextOctets;
    }

    /** How much longer Culver can wait for the client before it counts as slow. */
    public long patienceNanos() {
        return PACE_WAIT.toNanos() - waitedNanos - silentNanos();
    }

    public boolean isSlow() {
        return pace == Pace.SLOW || patienceNanos() <= 0;
    }

    /** False also while the pace is not known. */
    public boolean isFast() {
        return pace == Pace.FAST && !isSlow();
    }

    /**
     * Writes to the client. If that has to wait for a slow one, {@code free} is called first,
     * perhaps several times. For the thread that serves the client.
     */
    public void write(Runnable writing, Runnable free) {
        buffers.addLast(free);
        try {
            writing.run();
        } finally {
            buffers.removeLast();
        }
    }

    /** Frees the large buffers of the writes in progress, before a wait for a slow client. */
    public void freeBuffers() {
        buffers.forEach(Runnable::run);
    }

    /** Ends all leases, and refuses further ones. Can be called again. */
    @Override
    public void close() {
        change(() -> {
            needed = 0;
            forSpeed = 0;
            isClosed = true;
        });
    }
}
