package io.culver.lmtp.session;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.lmtp.limits.LmtpLimits;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class NodeSlotsTest {
    private final NodeSlots slots = new NodeSlots(LmtpLimits.DELIVERIES);

    @Test
    void aNodeWithoutAFreeSlotHoldsUpNoOther() throws InterruptedException {
        List<Runnable> held =
                Stream.generate(() -> slots.acquire("slow")).limit(LmtpLimits.DELIVERIES).toList();
        Thread further = Thread.startVirtualThread(() -> slots.acquire("slow").run());
        eventually(() -> further.getState() == Thread.State.WAITING);

        slots.acquire("sound").run();
        assertTrue(further.isAlive());

        held.forEach(Runnable::run);
        held.forEach(Runnable::run);
        further.join();
        assertEquals(0, slots.nodes());
    }
}
