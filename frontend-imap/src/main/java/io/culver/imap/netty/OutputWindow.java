package io.culver.imap.netty;

import io.culver.imap.limits.ClientPace;
import io.culver.imap.limits.FrontendLimits;
import io.culver.runtime.memory.TransferMemory;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * How many unsent octets a channel may have. The window is narrow, and widens for a second at a
 * time. Its lease ends only when the octets have been sent. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the task is never cancelled
final class OutputWindow {
    static final WriteBufferWaterMark NARROW =
            new WriteBufferWaterMark(
                    FrontendLimits.OUTPUT_WINDOW / 2, FrontendLimits.OUTPUT_WINDOW);

    private final Channel channel;
    private final TransferMemory memory;
    private final List<TransferMemory.Lease> leases = new ArrayList<>(0);

    /** The window that the leases cover. */
    private int leased;

    private volatile boolean isWide;

    OutputWindow(Channel channel, TransferMemory memory) {
        this.channel = channel;
        this.memory = memory;
    }

    /** The most octets to write at once. */
    int slice() {
        return isWide ? FrontendLimits.READ_PIECE : FrontendLimits.OUTPUT_WINDOW;
    }

    /** Widens a full window by one step, if the client's pace and the memory allow it. */
    synchronized void widen(ClientPace pace) {
        if (pace.isSlow() || !channel.isActive()) {
            return;
        }
        if (leases.isEmpty()) {
            if (!lease(pace, FrontendLimits.WIDE_OUTPUT_WINDOW, FrontendLimits.READ_PIECE)) {
                return;
            }
            narrowSoon();
        } else if (isWide && !takesWidest(pace)) {
            return;
        }
        isWide = true;
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(leased / 4, leased));
    }

    private boolean takesWidest(ClientPace pace) {
        return pace.isFast()
                && leased < FrontendLimits.WIDEST_OUTPUT_WINDOW
                && lease(pace, FrontendLimits.WIDEST_OUTPUT_WINDOW, 0);
    }

    /**
     * @param beyond the octets by which a write may exceed the window, unless an earlier lease
     *     covers them
     */
    private boolean lease(ClientPace pace, int window, int beyond) {
        Optional<TransferMemory.Lease> more = pace.largerBuffers(memory, window - leased + beyond);
        if (more.isPresent()) {
            leases.add(more.get());
            leased = window;
        }
        return more.isPresent();
    }

    private void narrowSoon() {
        channel.eventLoop().schedule(this::narrow, 1, TimeUnit.SECONDS);
    }

    /** Also to be called when the channel was closed. */
    synchronized void narrow() {
        if (leases.isEmpty()) {
            return;
        }
        isWide = false;
        channel.config().setWriteBufferWaterMark(NARROW);
        if (channel.isActive() && channel.bytesBeforeUnwritable() == 0) {
            narrowSoon();
        } else {
            leases.forEach(TransferMemory.Lease::close);
            leases.clear();
            leased = 0;
        }
    }
}
