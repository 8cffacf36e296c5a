package io.culver.imap.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.limits.FrontendLimits;
import io.culver.model.DataSize;
import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.memory.TransferMemory;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

/** The window widens in steps, and only as far as the memory for speed reaches. */
class OutputWindowTest {
    private static final int FOR_SPEED = 4 << 20;
    private static final int OF_USER = FOR_SPEED / 2;

    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final TransferMemory memory =
            new TransferMemory(new DataSize(0), new DataSize(FOR_SPEED), System::nanoTime);
    private final TransferClient client = new TransferClient(memory, "ada", () -> {});
    private final OutputWindow window = new OutputWindow(channel, client);

    private int widened() {
        window.widen();
        return channel.config().getWriteBufferHighWaterMark();
    }

    @Test
    void onlyAFastClientGetsTheWidestWindow() {
        assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());
        assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());

        client.count(TransferClient.PACE_OCTETS);

        assertEquals(FrontendLimits.WIDEST_OUTPUT_WINDOW, widened());
    }

    @Test
    void narrowingGivesAllMemoryBack() {
        client.count(TransferClient.PACE_OCTETS);
        assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());
        assertEquals(FrontendLimits.WIDEST_OUTPUT_WINDOW, widened());
        int free = OF_USER - FrontendLimits.WIDEST_OUTPUT_WINDOW - FrontendLimits.READ_PIECE;
        assertFalse(client.leaseForSpeed().hold(free + 1));

        window.narrow();

        assertEquals(FrontendLimits.OUTPUT_WINDOW, channel.config().getWriteBufferHighWaterMark());
        assertTrue(client.leaseForSpeed().hold(OF_USER));
    }

    @Test
    void staysWideIfTheMemoryIsShort() {
        client.count(TransferClient.PACE_OCTETS);
        client.leaseForSpeed().require(OF_USER - FrontendLimits.WIDEST_OUTPUT_WINDOW);

        assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());
        assertEquals(FrontendLimits.WIDE_OUTPUT_WINDOW, widened());
    }
}
