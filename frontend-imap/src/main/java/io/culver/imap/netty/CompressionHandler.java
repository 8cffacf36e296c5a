package io.culver.imap.netty;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.protocol.Status;
import io.culver.imap.session.Input;
import io.culver.runtime.memory.HeapShare;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.util.concurrent.Future;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.zip.DataFormatException;
import org.jspecify.annotations.Nullable;

/**
 * Compresses and decompresses between TLS and the {@link FrameDecoder}. Inflates in steps, and only
 * while the decoder has room, so that the limits on a client's input hold for the decompressed
 * octets. RFC 4978 §3
 */
final class CompressionHandler extends ChannelDuplexHandler {

    private static final int DEFLATER_OCTETS = 260 * 1024;
    private static final Semaphore DEFLATERS =
            new Semaphore(HeapShare.COMPRESSORS.entries(DEFLATER_OCTETS));

    private final FrameDecoder decoder;
    private final Deflation deflation = new Deflation(DEFLATERS);
    private final Inflation inflation = new Inflation();

    private ByteBuf received;
    private boolean isEnding;
    private boolean isUsed; // since the last idle check
    private boolean isInputShutdown; // passed on after everything that has arrived
    private @Nullable Future<?> nextIdleCheck; // null while no memory is held

    /**
     * @param decoder the next handler
     * @param received compressed octets that have already arrived
     */
    CompressionHandler(FrameDecoder decoder, ByteBuf received) {
        this.decoder = decoder;
        this.received = received;
    }

    /** Whether there are octets to inflate, so that the socket should not be read. */
    boolean isBehind() {
        return received.isReadable();
    }

    /**
     * Ends compression. The handler removes itself at the end of the client's compressed octets.
     * RFC 8437 §4.1
     */
    void end() {
        isEnding = true;
        deflation.close();
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        ByteBuf octets = (ByteBuf) message;
        if (octets.isReadable() && !isEnding) {
            markUsed(context);
            try {
                var _ = context.write(deflation.deflate(octets, context.alloc()), promise);
            } finally {
                octets.release();
            }
        } else {
            var _ = context.write(octets, promise);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        received =
                ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(
                        context.alloc(), received, (ByteBuf) message);
        inflate(context);
    }

    /** Continues once the decoder has room again. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        boolean isEnd = event == ChannelInputShutdownEvent.INSTANCE;
        isInputShutdown |= isEnd;
        if (event == Resume.READING) {
            inflate(context);
        }
        if (!isEnd) {
            boolean hadRoom = decoder.hasRoom();
            super.userEventTriggered(context, event);
            if (!hadRoom && decoder.hasRoom() && inflation.canRead(received)) {
                continueLater(context); // the decoder has only now found that it may go on
            }
        }
        if (isInputShutdown && !inflation.canRead(received)) {
            isInputShutdown = false;
            super.userEventTriggered(context, ChannelInputShutdownEvent.INSTANCE);
        }
    }

    private void inflate(ChannelHandlerContext context) {
        markUsed(context);
        try {
            if (isEnding) {
                inflateRest(context);
            }
            int left = FrontendLimits.INFLATE_TURN;
            while (!isEnding
                    && !decoder.isClosed()
                    && decoder.hasRoom()
                    && inflation.canRead(received)) {
                if (left <= 0) {
                    continueLater(context);
                    return;
                }
                left -= step(context);
            }
        } catch (DataFormatException invalid) {
            decoder.close();
            context.fireChannelRead(
                    new Input.Rejected(
                            Optional.empty(),
                            Optional.empty(),
                            Status.bye("Invalid DEFLATE data"),
                            true));
        }
        if (decoder.isClosed()) {
            received.skipBytes(received.readableBytes());
        }
    }

    private void inflateRest(ChannelHandlerContext context) throws DataFormatException {
        while (!inflation.isAtBoundary() && inflation.canRead(received)) {
            if (step(context) > 0) {
                throw new DataFormatException("compressed octets after the last command");
            }
        }
        if (inflation.isAtBoundary()) {
            ByteBuf uncompressed = received;
            received = Unpooled.EMPTY_BUFFER;
            context.fireChannelRead(uncompressed);
            context.pipeline().remove(this);
        }
    }

    private static void continueLater(ChannelHandlerContext context) {
        context.executor().execute(() -> context.pipeline().fireUserEventTriggered(Resume.READING));
    }

    private int step(ChannelHandlerContext context) throws DataFormatException {
        ByteBuf inflated =
                context.alloc()
                        .heapBuffer(FrontendLimits.INFLATE_STEP, FrontendLimits.INFLATE_STEP);
        try {
            inflation.inflate(received, inflated);
        } catch (DataFormatException invalid) {
            inflated.release();
            throw invalid;
        }
        int octets = inflated.readableBytes();
        context.fireChannelRead(inflated);
        return octets;
    }

    /** Postpones the release of memory, by one task every few seconds instead of one per read. */
    private void markUsed(ChannelHandlerContext context) {
        isUsed = true;
        if (nextIdleCheck == null) {
            scheduleIdleCheck(context);
        }
    }

    private void scheduleIdleCheck(ChannelHandlerContext context) {
        isUsed = false;
        nextIdleCheck =
                context.executor()
                        .schedule(
                                () -> releaseIfIdle(context),
                                FrontendLimits.COMPRESSION_IDLE.toMillis(),
                                TimeUnit.MILLISECONDS);
    }

    private void releaseIfIdle(ChannelHandlerContext context) {
        if (isUsed) {
            scheduleIdleCheck(context);
        } else {
            nextIdleCheck = null;
            deflation.close();
            inflation.releaseIfPossible();
            release();
        }
    }

    private void release() {
        if (!received.isReadable()) {
            received.release();
            received = Unpooled.EMPTY_BUFFER;
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (nextIdleCheck != null) {
            nextIdleCheck.cancel(false);
        }
        deflation.close();
        inflation.close();
        received.release();
        received = Unpooled.EMPTY_BUFFER;
    }
}
