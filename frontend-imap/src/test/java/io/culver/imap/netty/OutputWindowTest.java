package io.culver.imap.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.limits.ClientPace;
import io.culver.imap.limits.FrontendLimits;
import io.culver.model.DataSize;
import io.culver.runtime.memory.TransferMemory;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

/** The window widens in steps, and only as far as the memory for speed reaches. */
class OutputWindowTest {
    private static final int FOR_SPEED = 4 << 20;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final TransferMemory memory =
            new TransferMemory(new DataSize(4L * FOR_SPEED), System::nanoTime);
    private final OutputWindow window = new OutputWindow(channel, memory);
    private final ClientPace pace = new ClientPace(() -> {});

    private int widened() {
        window.widen(pace);
        return channel.config().getWriteBufferHighWaterMark();
    }

    @Test
    void onlyAFastClientGetsTheWidestWindow() {
        assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());
        assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());

        pace.sent(FrontendLimits.PACE_OCTETS);

        assertEquals(FrontendLimits.WIDEST_OUTPUT_WINDOW, widened());
    }

    @Test
    void narrowingGivesAllMemoryBack() {
        pace.sent(FrontendLimits.PACE_OCTETS);
        assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());
        assertEquals(FrontendLimits.WIDEST_OUTPUT_WINDOW, widened());
        int free = FOR_SPEED - FrontendLimits.WIDEST_OUTPUT_WINDOW - FrontendLimits.READ_PIECE;
        assertTrue(memory.forSpeed(free + 1, true).isEmpty());

        window.narrow();

        assertEquals(FrontendLimits.OUTPUT_WINDOW, channel.config().getWriteBufferHighWaterMark());
        assertTrue(memory.forSpeed(FOR_SPEED, true).isPresent());
    }

    @Test
    void staysWideIfTheMemoryIsShort() {
        pace.sent(FrontendLimits.PACE_OCTETS);
        try (var _ =
                memory.forSpeed(FOR_SPEED - FrontendLimits.WIDEST_OUTPUT_WINDOW, true)
                        .orElseThrow()) {
            assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());
            assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());
        }
    }
}
