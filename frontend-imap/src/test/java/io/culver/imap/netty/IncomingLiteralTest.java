package io.culver.imap.netty;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.imap.base.append.Append;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.session.DisconnectedException;
import io.culver.imap.session.Input;
import io.culver.imap.wire.LiteralStream;
import io.culver.runtime.memory.TransferClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a message reaches the thread that waits for it. */
class IncomingLiteralTest {
    private final FrameDecoder decoder =
            new FrameDecoder(
                    Grammar.of(List.of(it -> it.command(new Append(it)))),
                    () -> false,
                    () -> true,
                    UploadConfig.STANDARD,
                    Duration.ofSeconds(60),
                    new LimitHits(new SimpleMeterRegistry()),
                    TransferClient.current());
    private final EmbeddedChannel channel = new EmbeddedChannel(decoder);
    private final List<Integer> pieces = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Long> waits = new CompletableFuture<>();

    private LiteralStream announce(String size) {
        channel.freezeTime();
        decoder.trust();
        send("a APPEND INBOX {" + size + "}\r\n");
        return channel.<Input.Line>readInbound().frame().stream().orElseThrow();
    }

    private void send(String text) {
        channel.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
    }

    private void pass(int seconds) {
        channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
        channel.runPendingTasks();
    }

    @CanIgnoreReturnValue
    private Thread read(LiteralStream message) {
        Thread reader =
                Thread.ofPlatform()
                        .daemon()
                        .start(() -> {
                            try {
                                for (var it = message.next(); it.isPresent(); it = message.next()) {
                                    pieces.add(it.get().length);
                                }
                                var _ = message.rest();
                                waits.complete(
                                        ManagementFactory.getThreadMXBean()
                                                .getThreadInfo(Thread.currentThread().threadId())
                                                .getWaitedCount());
                            } catch (DisconnectedException e) {
                                waits.completeExceptionally(e);
                            }
                        });
        eventually(() -> reader.getState() == Thread.State.WAITING);
        return reader;
    }

    @Test
    void aSmallMessageWakesItsReaderOnceHoweverSlowlyItArrives() throws Exception {
        read(announce(FrontendLimits.STREAM_PIECE + "+"));
        for (int i = 0; i < 64; i++) {
            pass(59);
            send("x".repeat(FrontendLimits.STREAM_PIECE / 64));
        }
        send("\r\n");
        assertEquals(1, waits.get());
        assertEquals(List.of(FrontendLimits.STREAM_PIECE), pieces);
        assertEquals(-1, channel.runScheduledPendingTasks(), "no timer is left");
    }

    @Test
    void aLargerMessageIsReadAsItArrives() throws InterruptedException {
        Thread reader = read(announce((FrontendLimits.STREAM_PIECE + 1) + "+"));
        send("abc");
        eventually(() -> pieces.equals(List.of(3)));
        var _ = channel.close();
        reader.join();
        assertTrue(waits.isCompletedExceptionally());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "abc", "abc\r"})
    void silenceCountsOnlyWhileTheReaderWaits(String sent) {
        LiteralStream message = announce("3+");
        send(sent);
        pass(600);
        read(message);
        pass(59);
        assertFalse(waits.isDone());
        pass(1);
        assertThrows(ExecutionException.class, waits::get);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "3+"})
    void aRefusedMessageLeavesNoTimer(String size) {
        announce(size).finish();
        channel.runPendingTasks();
        assertEquals(-1, channel.runScheduledPendingTasks());
    }
}
