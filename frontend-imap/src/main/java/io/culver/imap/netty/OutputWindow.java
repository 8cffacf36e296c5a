package io.culver.imap.netty;

import io.culver.imap.limits.ClientPace;
import io.culver.imap.limits.FrontendLimits;
import io.culver.model.share.TransferMemory;
import io.netty.channel.Channel;
import io.netty.channel.WriteBufferWaterMark;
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

    private static final WriteBufferWaterMark WIDE =
            new WriteBufferWaterMark(
                    FrontendLimits.WIDE_OUTPUT_WINDOW / 4, FrontendLimits.WIDE_OUTPUT_WINDOW);

    private final Channel channel;
    private final TransferMemory memory;
    private Optional<TransferMemory.Lease> lease = Optional.empty();
    private volatile boolean isWide;

    OutputWindow(Channel channel, TransferMemory memory) {
        this.channel = channel;
        this.memory = memory;
    }

    /** The most octets to write at once. */
    int slice() {
        return isWide ? FrontendLimits.READ_PIECE : FrontendLimits.OUTPUT_WINDOW;
    }

    /** Widens the window if the client's pace and the memory allow it. */
    synchronized void widen(ClientPace pace) {
        if (isWide || pace.isSlow() || !channel.isActive()) {
            return;
        }
        if (lease.isEmpty()) {
            lease =
                    pace.largerBuffers(
                            memory, FrontendLimits.WIDE_OUTPUT_WINDOW + FrontendLimits.READ_PIECE);
            lease.ifPresent(_ -> narrowSoon());
        }
        if (lease.isPresent()) {
            isWide = true;
            channel.config().setWriteBufferWaterMark(WIDE);
        }
    }

    private void narrowSoon() {
        channel.eventLoop().schedule(this::narrow, 1, TimeUnit.SECONDS);
    }

    /** Also to be called when the channel was closed. */
    synchronized void narrow() {
        if (lease.isEmpty()) {
            return;
        }
        isWide = false;
        channel.config().setWriteBufferWaterMark(NARROW);
        if (channel.isActive() && channel.bytesBeforeUnwritable() == 0) {
            narrowSoon();
        } else {
            lease.get().close();
            lease = Optional.empty();
        }
    }
}
