package io.culver.imap.netty;

import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.session.DisconnectedException;
import io.culver.runtime.Locks;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Writes a session's responses to its channel. While the {@link OutputWindow} is full, writing
 * blocks; a client that does not read for too long is disconnected.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write that fails closes the channel
final class ChannelOutput {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Channel channel;
    private final Duration stallTimeout;
    private final LimitHits hits;
    private final OutputWindow window;
    private final TransferClient client;

    /** Is held from the first wait for a slow client to the end of the input. */
    private final Lease slow;

    ChannelOutput(Channel channel, Duration stallTimeout, LimitHits hits, TransferClient client) {
        this.channel = channel;
        this.stallTimeout = stallTimeout;
        this.hits = hits;
        this.client = client;
        window = new OutputWindow(channel, client);
        slow = client.lease();
    }

    /** Handles one input, which may write. */
    void during(Runnable handling) {
        try (slow) {
            client.serve(handling);
        }
    }

    /** Writes the arrays together: each write wakes the event loop, and then the client. */
    void write(byte[]... arrays) {
        ByteBuf all = Unpooled.wrappedBuffer(arrays);
        try {
            while (all.isReadable()) {
                int count = awaitRoom(all.readableBytes());
                channel.writeAndFlush(all.readRetainedSlice(count), channel.voidPromise());
            }
        } finally {
            all.release();
        }
    }

    /**
     * Writes a copy of the first octets: in a buffer of the pool, which the socket takes as it is.
     */
    void copy(byte[] buffer, int length) {
        for (int at = 0; at < length; ) {
            int count = awaitRoom(length - at);
            ByteBuf pooled = channel.alloc().ioBuffer(count).writeBytes(buffer, at, count);
            channel.writeAndFlush(pooled, channel.voidPromise());
            at += count;
        }
    }

    /** Returns how many of these octets may be written now. */
    private int awaitRoom(int wanted) {
        if (wanted >= channel.bytesBeforeUnwritable()) {
            window.widen();
        }
        if (!channel.isWritable()) {
            client.beginWait();
            try {
                awaitClient();
            } finally {
                client.endWait(); // a client that has lost its leases is being disconnected
            }
        }
        if (!channel.isActive()) {
            throw new DisconnectedException("client has disconnected");
        }
        // The event loop answers only what fits, and must never wait for itself.
        int count = channel.eventLoop().inEventLoop() ? wanted : Math.min(wanted, window.slice());
        client.count(count);
        return count;
    }

    private void awaitClient() {
        long left = stallTimeout.toNanos();
        if (!client.isSlow()) {
            left -= await(Math.min(left, client.patienceNanos()));
        }
        if (client.isSlow() && isBlocked()) {
            client.freeBuffers();
            requireLease();
        }
        left -= await(left);
        if (left <= 0 && isBlocked()) {
            hits.count(ClientLimit.STALL);
            channel.close();
            throw new DisconnectedException("client has stopped reading");
        }
    }

    /** No refusal can be sent: the client is within a response, and does not read. */
    private void requireLease() {
        if (!slow.hold(FrontendLimits.SLOW_DOWNLOAD)) {
            hits.count(ClientLimit.TRANSFER_MEMORY);
            channel.close();
            throw new DisconnectedException("too many clients read slowly");
        }
    }

    private boolean isBlocked() {
        return !channel.isWritable() && channel.isActive();
    }

    /**
     * Waits while the channel is blocked, at most for this long. Returns the time that it has
     * waited.
     */
    private long await(long nanos) {
        long left = nanos;
        lock.lock();
        try {
            while (isBlocked() && left > 0) {
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new DisconnectedException("interrupted");
        } finally {
            lock.unlock();
        }
        return nanos - left;
    }

    /** Must be called when the channel has become writable, or was closed. */
    void wake() {
        Locks.run(lock, changed::signalAll);
    }
}
