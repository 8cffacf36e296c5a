package io.culver.imap.netty;

import io.culver.imap.limits.ClientLimit;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.session.DisconnectedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Writes a session's responses to its channel. Once more than {@link FrontendLimits#OUTPUT_WINDOW}
 * octets are unsent, writing blocks until most of them have been sent; a client that does not read
 * for too long is disconnected.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write that fails closes the channel
final class ChannelOutput {

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Channel channel;
    private final Duration stallTimeout;
    private final LimitHits hits;

    ChannelOutput(Channel channel, Duration stallTimeout, LimitHits hits) {
        this.channel = channel;
        this.stallTimeout = stallTimeout;
        this.hits = hits;
    }

    void write(byte[] octets) {
        requireRoom();
        channel.writeAndFlush(Unpooled.wrappedBuffer(octets), channel.voidPromise());
    }

    /**
     * Writes a copy of the first octets: in a buffer of the pool, which the socket takes as it is.
     */
    void copy(byte[] buffer, int length) {
        requireRoom();
        ByteBuf pooled = channel.alloc().ioBuffer(length).writeBytes(buffer, 0, length);
        channel.writeAndFlush(pooled, channel.voidPromise());
    }

    private void requireRoom() {
        awaitRoom();
        if (!channel.isActive()) {
            throw new DisconnectedException("client has disconnected");
        }
    }

    private void awaitRoom() {
        if (channel.isWritable()) {
            return;
        }
        lock.lock();
        try {
            long left = stallTimeout.toNanos();
            while (!channel.isWritable() && channel.isActive()) {
                if (left <= 0) {
                    hits.count(ClientLimit.STALL);
                    channel.close();
                    throw new DisconnectedException("client has stopped reading");
                }
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new DisconnectedException("interrupted");
        } finally {
            lock.unlock();
        }
    }

    /** Must be called when the channel has become writable, or was closed. */
    void wake() {
        lock.lock();
        try {
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
