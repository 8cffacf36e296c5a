package io.culver.imap.limits;

import io.culver.runtime.memory.TransferMemory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * How fast the client of one connection takes its responses. A command that fills large buffers
 * frees them when its client turns out to be slow. Confined to the session. ADR 0111
 */
public final class ClientPace {
    private static final ScopedValue<ClientPace> CURRENT = ScopedValue.newInstance();

    private enum Pace {
        UNKNOWN,
        FAST,
        SLOW
    }

    private final Runnable disconnect;
    private final Deque<Runnable> buffers = new ArrayDeque<>(0);
    private Pace pace = Pace.UNKNOWN;
    private long octets;
    private long waitedNanos;

    /** Creates the pace of a new connection, which any thread can close by {@code disconnect}. */
    public ClientPace(Runnable disconnect) {
        this.disconnect = disconnect;
    }

    /** That of the client whose input this thread handles. Without one, it is never slow. */
    public static ClientPace current() {
        return CURRENT.isBound() ? CURRENT.get() : new ClientPace(() -> {});
    }

    /** Handles an input of the client. */
    public void run(Runnable work) {
        ScopedValue.where(CURRENT, this).run(work);
    }

    /** False also while the pace is not known. */
    public boolean isFast() {
        return pace == Pace.FAST;
    }

    public boolean isSlow() {
        return pace == Pace.SLOW;
    }

    /** Thread-safe. */
    public void disconnect() {
        disconnect.run();
    }

    /** A lease for larger buffers, unless the client is slow or there is no room. */
    public Optional<TransferMemory.Lease> largerBuffers(TransferMemory memory, long size) {
        return isSlow() ? Optional.empty() : memory.forSpeed(size, isFast());
    }

    /**
     * Writes to the client. If that has to wait for a slow one, {@code free} is called first,
     * perhaps several times.
     */
    public void write(Runnable writing, Runnable free) {
        buffers.addLast(free);
        try {
            writing.run();
        } finally {
            buffers.removeLast();
        }
    }

    /** Counts octets that were written. */
    public void sent(long more) {
        octets += more;
        if (octets >= FrontendLimits.PACE_OCTETS) {
            pace = patienceNanos() > 0 ? Pace.FAST : Pace.SLOW;
            octets = 0;
            waitedNanos = 0;
        }
    }

    /** How much longer Culver can wait for the client before it counts as slow. */
    public long patienceNanos() {
        return FrontendLimits.PACE_WAIT.toNanos() - waitedNanos;
    }

    /** Counts a wait for the client. */
    public void waited(long nanos) {
        waitedNanos += nanos;
        if (patienceNanos() <= 0) {
            pace = Pace.SLOW;
        }
    }

    /** To be called before a wait for a slow client. */
    public void freeBuffers() {
        buffers.forEach(Runnable::run);
    }
}
