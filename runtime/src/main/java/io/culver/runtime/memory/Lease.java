package io.culver.runtime.memory;

import com.google.errorprone.annotations.CanIgnoreReturnValue;

/**
 * The room of one buffer in a {@link TransferMemory}. It is empty at first, grows with what
 * arrives, and ends with its client at the latest. One thread at a time may use it.
 */
public final class Lease implements AutoCloseable {
    private final TransferClient client;
    private final boolean isForSpeed;
    private long held;

    Lease(TransferClient client, boolean isForSpeed) {
        this.client = client;
        this.isForSpeed = isForSpeed;
    }

    /** Grows or shrinks to this size. If there is no room, returns false and keeps its size. */
    @CanIgnoreReturnValue
    public boolean hold(long octets) {
        long more = octets - held;
        if (more > 0 && !client.take(more, isForSpeed)) {
            return false;
        }
        if (more < 0) {
            client.release(-more, isForSpeed);
        }
        held = octets;
        return true;
    }

    /** As {@link #hold}, but fails with {@link TransferMemory#refusal}. */
    public void require(long octets) {
        if (!hold(octets)) {
            throw TransferMemory.refusal();
        }
    }

    public boolean isEmpty() {
        return held == 0;
    }

    /** Empties the lease, which can then be used again. */
    @Override
    public void close() {
        hold(0);
    }
}
