package io.culver.imap.netty;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.culver.imap.WholeGrammar;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.session.Input;
import io.culver.imap.wire.ArgumentReader;
import io.culver.imap.wire.Frame;
import io.culver.runtime.memory.TransferClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.lang.management.ManagementFactory;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Framing and parsing allocate little more than the command's arguments, however long its line is.
 * {@code -Dparsing.print=true} prints the measurements.
 */
class ParsingCostTest {
    private static final int WARM_UP = 300;
    private static final int TIMES = 300;

    /** The maximum for framing, in octets. */
    private static final int FRAMING = 1_000;

    /** The maximum for parsing, in octets, in addition to the arguments. */
    private static final int READING = 800;

    private static final Grammar GRAMMAR = WholeGrammar.get();
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private Object last = "";

    private final FrameDecoder decoder =
            new FrameDecoder(
                    GRAMMAR,
                    () -> false,
                    () -> true,
                    UploadConfig.STANDARD,
                    FrontendLimits.STALL,
                    new LimitHits(new SimpleMeterRegistry()),
                    TransferClient.current());

    private final EmbeddedChannel channel = new EmbeddedChannel(decoder, new LastInput());
    private final ByteBuf octets = Unpooled.directBuffer();

    private final class LastInput extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object input) {
            last = input;
        }
    }

    @AfterEach
    void release() {
        channel.finishAndReleaseAll();
        octets.release();
    }

    private static Stream<String> commands() {
        String names =
                IntStream.range(0, 50)
                        .mapToObj(i -> "X-Field-" + i)
                        .collect(Collectors.joining(" "));
        String numbers =
                IntStream.range(0, 1_000)
                        .mapToObj(i -> String.valueOf(10_001 + 2 * i))
                        .collect(Collectors.joining(","));
        return Stream.of(
                "NOOP",
                "SELECT INBOX",
                "STATUS Archive (MESSAGES UIDNEXT UNSEEN)",
                "LIST \"\" % RETURN (STATUS (MESSAGES UNSEEN))",
                "UID FETCH 1:* (UID FLAGS)",
                "FETCH 1:20000 (UID FLAGS BODY.PEEK[HEADER.FIELDS (FROM TO SUBJECT DATE)])",
                "FETCH 1 BODY[HEADER.FIELDS (" + names + ")]",
                "UID STORE 4711 +FLAGS.SILENT (\\Seen $Forwarded)",
                "UID SEARCH UNSEEN SINCE 1-Jan-2026 SUBJECT hello",
                "SEARCH TEXT \"" + "words ".repeat(1_000) + '"',
                "SEARCH TEXT {4000+}\r\n" + "words of ".repeat(500).substring(500),
                "UID FETCH " + numbers + " FLAGS");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void allocatesLittleMoreThanTheArguments(String command) throws Exception {
        try (var eventLoop = Executors.newSingleThreadExecutor(new DefaultThreadFactory("test"))) {
            eventLoop.submit(() -> measure(command)).get();
        }
    }

    private void measure(String command) {
        decoder.trust();
        octets.writeCharSequence("a " + command + "\r\n", ISO_8859_1);
        Frame frame = frame();
        long arguments = Footprint.ofUnshared(parse(frame), parse(frame));
        long reading = allocatedBy(() -> parse(frame));
        frame.release();
        long framing = allocatedBy(this::frameAndRelease);
        if (Boolean.getBoolean("parsing.print")) {
            String name = command.substring(0, Math.min(74, command.length())).strip();
            System.out.printf(
                    Locale.ROOT,
                    "| `%s` | %,d | %,d | %,d | %,d |%n",
                    name,
                    command.length(),
                    framing,
                    reading,
                    arguments);
        }
        assertTrue(framing <= FRAMING, () -> framing + " octets to frame " + command);
        assertTrue(reading <= arguments + READING, () -> reading + " octets to read " + command);
    }

    private long allocatedBy(Supplier<Object> step) {
        for (int i = 0; i < WARM_UP; i++) {
            last = step.get();
        }
        long before = THREADS.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < TIMES; i++) {
            last = step.get();
        }
        return (THREADS.getCurrentThreadAllocatedBytes() - before) / TIMES;
    }

    private Frame frame() {
        channel.pipeline().fireChannelRead(octets.readerIndex(0).retain());
        return ((Input.Line) last).frame();
    }

    private Frame frameAndRelease() {
        Frame frame = frame();
        frame.release();
        return frame;
    }

    private static Object parse(Frame frame) {
        var in = new ArgumentReader(frame, false);
        in.tag();
        Object request = GRAMMAR.command(in.space()).command().parse(in);
        in.end();
        return request;
    }
}
