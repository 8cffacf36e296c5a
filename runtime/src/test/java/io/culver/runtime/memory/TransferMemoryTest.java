package io.culver.runtime.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DataSize;
import io.culver.runtime.memory.TransferMemory.Lease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TransferMemoryTest {
    private static final long MEBIBYTE = 1 << 20;

    private final List<String> ended = new ArrayList<>();
    private long now;
    private final TransferMemory memory = new TransferMemory(DataSize.ofMebibytes(16), () -> now);

    private Optional<Lease> take(String name, long mebibytes) {
        return memory.take(mebibytes * MEBIBYTE, () -> ended.add(name));
    }

    @Test
    void refusesBeyondHalfOfTheHeapUntilALeaseEnds() {
        Lease first = take("first", 8).orElseThrow();
        assertEquals(Optional.empty(), take("second", 1));

        first.close();
        first.close();

        assertEquals(0, memory.used());
        assertTrue(take("second", 8).isPresent());
        assertEquals(1, memory.refusals());
    }

    @Test
    void aNewTransferTakesThePlaceOfTheSlowOneThatLosesLeast() {
        take("fast", 4).orElseThrow().count(100 * MEBIBYTE);
        take("nearly done", 2).orElseThrow().count(MEBIBYTE);
        take("just begun", 2).orElseThrow().count(1);
        now += TransferMemory.JUDGED_AFTER.toNanos();

        assertEquals(Optional.empty(), take("too large", 5));
        assertEquals(Optional.empty(), memory.forSlow(MEBIBYTE, () -> {}));
        assertEquals(List.of(), ended);
        assertTrue(take("new", 2).isPresent());
        assertEquals(List.of("just begun"), ended);
    }

    @Test
    void clientsOfUnknownPaceLeaveLargerBuffersToFastOnes() {
        assertTrue(take("slow", 8).isPresent());

        assertTrue(memory.forSpeed(MEBIBYTE, false).isPresent());
        assertFalse(memory.forSpeed(MEBIBYTE, false).isPresent());
        assertTrue(memory.forSpeed(3 * MEBIBYTE, true).isPresent());
        assertFalse(memory.forSpeed(1, true).isPresent());
    }
}
