package io.culver.jmap.message;

import io.culver.runtime.memory.TransferMemory;
import java.util.Optional;

/**
 * The lease for the piece that a download has read ahead. A slow client seems fast until the
 * kernel's buffers are full, and then keeps its last piece for minutes.
 */
final class LargePieces implements AutoCloseable {
    /** More than the kernel buffers for a connection. */
    private static final long PROOF_OF_SPEED = 8 << 20;

    private final Optional<TransferMemory> memory;
    private Optional<TransferMemory.Lease> lease = Optional.empty();
    private long takenFast;
    private long last;

    /**
     * @param memory absent if no client's pace decides how long a piece stays
     */
    LargePieces(Optional<TransferMemory> memory) {
        this.memory = memory;
    }

    /**
     * Ends the lease of the last piece, and returns whether there is room for the next.
     *
     * @param octets 0 for a small piece, which needs no lease
     * @param wasSlow whether the client took the last piece slowly
     */
    synchronized boolean allow(long octets, boolean wasSlow) {
        close();
        takenFast = wasSlow ? 0 : takenFast + last;
        last = octets;
        if (memory.isEmpty() || octets == 0) {
            return true;
        }
        lease = memory.get().forSpeed(octets, takenFast > PROOF_OF_SPEED);
        last = lease.isPresent() ? octets : EmailContents.SLOW_WINDOW;
        return lease.isPresent();
    }

    @Override
    public synchronized void close() {
        lease.ifPresent(TransferMemory.Lease::close);
        lease = Optional.empty();
    }
}
