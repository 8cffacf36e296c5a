package io.culver.imap.netty;

import io.culver.imap.limits.FrontendLimits;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
import java.util.concurrent.TimeUnit;

/**
 * How many unsent octets a channel may have. The window is narrow, unless a command fills it and
 * its client is not slow. Then it widens by one step, and by another for a fast client. After a
 * second it narrows again, so that an idle connection holds no lease. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the task is never cancelled
final class OutputWindow {
    static final WriteBufferWaterMark NARROW =
            new WriteBufferWaterMark(
                    FrontendLimits.OUTPUT_WINDOW / 2, FrontendLimits.OUTPUT_WINDOW);

    private enum State {
        /** The window has no lease. */
        NARROW,
        WIDE,
        WIDEST,

        /** The window is narrow again, but keeps its lease until the octets have been sent. */
        DRAINING
    }

    private final Channel channel;
    private final TransferClient client;
    private final Lease lease;
    private volatile State state = State.NARROW;

    OutputWindow(Channel channel, TransferClient client) {
        this.channel = channel;
        this.client = client;
        lease = client.leaseForSpeed();
    }

    /** The most octets to write at once. */
    int slice() {
        boolean isWide = state == State.WIDE || state == State.WIDEST;
        return isWide ? FrontendLimits.READ_PIECE : FrontendLimits.OUTPUT_WINDOW;
    }

    /** Widens a full window by one step, if the client's pace and the memory allow it. */
    synchronized void widen() {
        if (state == State.NARROW) {
            if (channel.isActive() && resize(FrontendLimits.WIDE_OUTPUT_WINDOW)) {
                state = State.WIDE;
                narrowSoon();
            }
        } else if (state != State.WIDEST
                && client.isFast()
                && resize(FrontendLimits.WIDEST_OUTPUT_WINDOW)) {
            state = State.WIDEST;
        }
    }

    /** The last write can exceed the window by a slice, so the lease covers that, too. */
    private boolean resize(int window) {
        boolean hasRoom = lease.hold(window + FrontendLimits.READ_PIECE);
        if (hasRoom) {
            channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(window / 4, window));
        }
        return hasRoom;
    }

    private void narrowSoon() {
        channel.eventLoop().schedule(this::narrow, 1, TimeUnit.SECONDS);
    }

    synchronized void narrow() {
        channel.config().setWriteBufferWaterMark(NARROW);
        if (channel.isActive() && channel.bytesBeforeUnwritable() == 0) {
            state = State.DRAINING;
            narrowSoon();
        } else {
            state = State.NARROW;
            lease.close();
        }
    }
}
