package io.culver.lmtp.netty;

import io.culver.lmtp.limits.LmtpLimits;
import io.culver.lmtp.protocol.Reply;
import io.culver.lmtp.session.ClientConnection;
import io.culver.lmtp.session.SessionEndedException;
import io.culver.runtime.Waits;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Passes octets between a channel and the thread of its session. The channel is read only when the
 * session waits, so that no more than one read's octets are held here.
 */
final class LmtpConnection extends ChannelInboundHandlerAdapter implements ClientConnection {
    /** Wakes the session, which may have to end. */
    private static final byte[] WAKE = new byte[0];

    private final Channel channel;
    private final Transport transport;
    private final InetAddress client;
    private final Duration silence;
    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();
    private ByteArrayOutputStream replies = new ByteArrayOutputStream();

    /** Since when the session waits for the client, in {@link System#nanoTime}. */
    private volatile OptionalLong waitingSince = OptionalLong.empty();

    private volatile boolean isStopping;
    private volatile boolean hasEnded;

    /** Event loop only. */
    private Future<?> nextCheck = ImmediateEventExecutor.INSTANCE.newSucceededFuture(null);

    /**
     * @param silence how long the session waits for the client
     */
    LmtpConnection(Channel channel, Transport transport, InetAddress client, Duration silence) {
        this.channel = channel;
        this.transport = transport;
        this.client = client;
        this.silence = silence;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        checkAfter(silence.toNanos());
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        nextCheck.cancel(false);
    }

    /**
     * Schedules a check whether the session has waited for too long. One timer for each connection
     * costs less than a limit for each wait, which would wake a thread of the JVM twice.
     */
    private void checkAfter(long nanos) {
        nextCheck = channel.eventLoop().schedule(this::check, nanos, TimeUnit.NANOSECONDS);
    }

    private void check() {
        long left = silence.toNanos() - waited();
        if (left <= 0) {
            received.add(WAKE);
        }
        checkAfter(left > 0 ? left : silence.toNanos());
    }

    /** The nanoseconds since the session began to wait for the client; 0 if it does not. */
    private long waited() {
        OptionalLong since = waitingSince;
        return since.isPresent() ? System.nanoTime() - since.getAsLong() : 0;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf octets = (ByteBuf) message;
        try {
            received.add(ByteBufUtil.getBytes(octets));
        } finally {
            octets.release();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            end();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end();
    }

    private void end() {
        hasEnded = true;
        received.add(WAKE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        var _ = channel.close(); // usually because the client has reset the connection
    }

    /** Ends the session when it next waits for a command. Thread-safe. */
    void stop() {
        isStopping = true;
        received.add(WAKE);
    }

    @Override
    public InetAddress client() {
        return client;
    }

    @Override
    public boolean canStartTls() {
        return transport.hasCertificate();
    }

    @Override
    public void startTls() {
        flush();
        transport.startTls(channel);
    }

    @Override
    public void write(byte[] reply) {
        replies.writeBytes(reply);
    }

    @Override
    public void flush() {
        if (replies.size() == 0) {
            return;
        }
        ByteBuf octets = Unpooled.wrappedBuffer(replies.toByteArray());
        replies = new ByteArrayOutputStream();
        ChannelFuture sent = channel.writeAndFlush(octets);
        boolean isReading =
                channel.isWritable()
                        || sent.awaitUninterruptibly(
                                LmtpLimits.SILENCE.toSeconds(), TimeUnit.SECONDS);
        if (!isReading || !channel.isActive()) {
            throw SessionEndedException.disconnected();
        }
    }

    @Override
    public byte[] read(boolean isBetweenCommands) {
        flush();
        waitingSince = OptionalLong.of(System.nanoTime());
        try {
            return await(isBetweenCommands);
        } finally {
            waitingSince = OptionalLong.empty();
        }
    }

    private byte[] await(boolean isBetweenCommands) {
        while (true) {
            if (isStopping && isBetweenCommands) {
                throw SessionEndedException.with(
                        new Reply(Reply.CLOSING, "4.3.2", "The server is stopping"));
            }
            byte[] octets = next();
            if (octets.length > 0) {
                return octets;
            }
            if (hasEnded && received.isEmpty()) {
                throw SessionEndedException.disconnected();
            }
            if (waited() >= silence.toNanos()) {
                throw SessionEndedException.with(
                        new Reply(Reply.CLOSING, "4.4.2", "Nothing came for too long"));
            }
        }
    }

    private byte[] next() {
        if (received.isEmpty()) {
            channel.read();
        }
        return Waits.take(received::take, SessionEndedException::disconnected);
    }

    @Override
    public void close() {
        channel.writeAndFlush(Unpooled.wrappedBuffer(replies.toByteArray()))
                .addListener(ChannelFutureListener.CLOSE);
    }
}
