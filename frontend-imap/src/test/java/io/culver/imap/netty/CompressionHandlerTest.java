package io.culver.imap.netty;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.protocol.Grammar;
import io.culver.imap.session.Input;
import io.culver.runtime.memory.TransferClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compression between socket and framing, without a socket. RFC 1951, RFC 4978 */
class CompressionHandlerTest {

    private final Deflater client = new Deflater(Deflater.BEST_COMPRESSION, true);
    private final Inflater reader = new Inflater(true);
    private int waiting;
    private final FrameDecoder decoder =
            new FrameDecoder(
                    Grammar.of(List.of()),
                    () -> waiting >= FrontendLimits.QUEUED_COMMANDS,
                    () -> true,
                    UploadConfig.STANDARD,
                    FrontendLimits.STALL,
                    new LimitHits(new SimpleMeterRegistry()),
                    TransferClient.current());
    private final EmbeddedChannel channel =
            new EmbeddedChannel(new CompressionHandler(decoder, Unpooled.EMPTY_BUFFER), decoder);

    @AfterEach
    void end() {
        channel.finishAndReleaseAll();
        client.end();
        reader.end();
    }

    private byte[] deflated(String text, int flush) {
        client.setInput(text.getBytes(US_ASCII));
        byte[] out = new byte[text.length() + 1000];
        return Arrays.copyOf(out, client.deflate(out, 0, out.length, flush));
    }

    private void receive(byte[] octets) {
        channel.writeInbound(Unpooled.wrappedBuffer(octets));
    }

    private List<String> commands() {
        List<String> lines = new ArrayList<>();
        for (Input input = channel.readInbound(); input != null; input = channel.readInbound()) {
            lines.add(
                    switch (input) {
                        case Input.Line line -> line.frame().lines().getFirst().toString();
                        case Input.Rejected rejected -> rejected.status().kind().name();
                        default -> throw new AssertionError(input);
                    });
        }
        return lines;
    }

    private String written(String... responses) throws DataFormatException {
        var text = new StringBuilder();
        for (String response : responses) {
            channel.writeOutbound(Unpooled.copiedBuffer(response, US_ASCII));
            ByteBuf deflated = channel.readOutbound();
            reader.setInput(ByteBufUtil.getBytes(deflated));
            deflated.release();
            byte[] inflated = new byte[response.length() + 1];
            int octets = reader.inflate(inflated);
            text.append(new String(inflated, 0, octets, US_ASCII));
        }
        return text.toString();
    }

    private void waitUntilIdle() {
        channel.advanceTimeBy(
                3 * FrontendLimits.COMPRESSION_IDLE.toMillis(), TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        channel.runScheduledPendingTasks();
    }

    @Test
    void readsSingleOctets() {
        for (byte octet : deflated("a NOOP\r\nb NOOP\r\n", Deflater.SYNC_FLUSH)) {
            receive(new byte[] {octet});
        }
        assertEquals(List.of("a NOOP", "b NOOP"), commands());
    }

    /** Later octets may refer to earlier ones, also across a pause. */
    @ParameterizedTest
    @ValueSource(ints = {Deflater.SYNC_FLUSH, Deflater.FULL_FLUSH})
    void readsAfterAPause(int flush) {
        for (int i = 0; i < 5; i++) {
            receive(deflated("a STATUS mailbox (MESSAGES UNSEEN)\r\n", flush));
            assertEquals(List.of("a STATUS mailbox (MESSAGES UNSEEN)"), commands());
            waitUntilIdle();
        }
    }

    /** A pause may come while some bits of an octet are still unread. */
    @Test
    void readsAfterAPauseBetweenFlushes() {
        byte[] octets = deflated("a STATUS mailbox (MESSAGES UNSEEN)\r\n", Deflater.SYNC_FLUSH);
        for (byte octet : octets) {
            receive(new byte[] {octet});
            waitUntilIdle();
        }
        assertEquals(List.of("a STATUS mailbox (MESSAGES UNSEEN)"), commands());
    }

    /** Clients may refer to any of the last 32 KiB. */
    @RepeatedTest(20)
    void readsRandomInputWithRandomPauses(RepetitionInfo seed) {
        var random = new SplittableRandom(seed.getCurrentRepetition());
        List<String> sent = new ArrayList<>();
        List<String> taken = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            String again = sent.isEmpty() ? "" : sent.get(random.nextInt(sent.size()));
            String line =
                    random.nextInt(3) == 0 && !again.isEmpty()
                            ? again
                            : "t" + i + " " + noise(random.nextInt(6000), random);
            sent.add(line);
            receive(deflated(line + "\r\n", Deflater.SYNC_FLUSH));
            if (random.nextBoolean()) {
                waitUntilIdle();
            }
            taken.addAll(commands());
        }
        assertEquals(sent, taken);
    }

    private static String noise(int length, SplittableRandom random) {
        var text = new StringBuilder();
        for (int i = 0; i < length; i++) {
            text.append((char) ('a' + random.nextInt(26)));
        }
        return text.toString();
    }

    @Test
    void flushesEachResponse() throws DataFormatException {
        assertEquals("a OK\r\nb OK\r\n", written("a OK\r\n", "b OK\r\n"));
        String longResponse = noise(300_000, new SplittableRandom(1));
        assertEquals(longResponse, written(longResponse));
    }

    @Test
    void writesAfterAPause() throws DataFormatException {
        for (int i = 0; i < 5; i++) {
            assertEquals("* 1 EXISTS\r\n", written("* 1 EXISTS\r\n"));
            waitUntilIdle();
        }
    }

    /** Octets are decompressed only while framing has room. Rule A16. */
    @Test
    void stopsWhereFramingStops() {
        waiting = FrontendLimits.QUEUED_COMMANDS;
        receive(deflated("a NOOP\r\n".repeat(1000), Deflater.SYNC_FLUSH));
        assertEquals(List.of(), commands());
        ByteBuf inflated = decoder.takeUndecoded();
        assertFalse(inflated.isReadable());
        inflated.release();
        waiting = 0;
        channel.pipeline().fireUserEventTriggered(Resume.READING);
        assertEquals(1000, commands().size());
    }

    @Test
    @Tag("slow")
    void letsOtherConnectionsRunInBetween() {
        byte[] bomb = deflated("a NOOP\r\n".repeat(1_000_000), Deflater.SYNC_FLUSH);
        int inOneTurn = FrontendLimits.INFLATE_TURN / "a NOOP\r\n".length();
        channel.pipeline().fireChannelRead(Unpooled.wrappedBuffer(bomb));
        int first = commands().size();
        assertTrue(
                first <= inOneTurn + FrontendLimits.INFLATE_STEP / 8,
                () -> "in one turn: " + first);
        channel.runPendingTasks();
        assertEquals(1_000_000, first + commands().size());
    }

    @Test
    void stopsAtTheEndOfTheStream() {
        client.setInput("a NOOP\r\n".getBytes(US_ASCII));
        client.finish();
        byte[] out = new byte[100];
        int octets = client.deflate(out);
        receive(Arrays.copyOf(out, octets));
        assertEquals(List.of("a NOOP"), commands());
        receive(new byte[] {3, 0});
        assertEquals(List.of("BYE"), commands());
        receive(new byte[] {3, 0});
        assertEquals(List.of(), commands());
    }
}
