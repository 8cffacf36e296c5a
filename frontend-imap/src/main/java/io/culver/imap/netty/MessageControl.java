package io.culver.imap.netty;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.culver.imap.protocol.Dialect;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Reports to framing what a command does with its messages. All messages of a command share one
 * instance. Thread-safe: the event loop makes all changes.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a write that fails closes the channel
final class MessageControl {

    private static final String GO_AHEAD = "+ " + Dialect.LITERAL_PROMPT + "\r\n";

    private final FrameDecoder decoder;
    private final ChannelHandlerContext context;

    MessageControl(FrameDecoder decoder, ChannelHandlerContext context) {
        this.decoder = decoder;
        this.context = context;
    }

    /** Asks the client for a synchronizing literal. */
    void accept() {
        onEventLoop(() -> {
            context.writeAndFlush(Unpooled.copiedBuffer(GO_AHEAD, US_ASCII));
            decoder.expectMessage();
        });
    }

    /** Resumes reading, as a full window has room again. */
    void resume() {
        onEventLoop(() -> {});
    }

    /** Skips the rest of the command. */
    void finish() {
        onEventLoop(() -> decoder.skipRest(this));
    }

    /** The event loop's clock. */
    long nanoTime() {
        return context.executor().ticker().nanoTime();
    }

    Future<?> after(long nanos, Runnable task) {
        return context.executor().schedule(task, nanos, TimeUnit.NANOSECONDS);
    }

    private void onEventLoop(Runnable change) {
        context.executor()
                .execute(() -> {
                    change.run();
                    context.pipeline().fireUserEventTriggered(Resume.READING);
                });
    }
}
