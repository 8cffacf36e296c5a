package io.culver.jmap.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DataSize;
import io.culver.runtime.memory.TransferMemory;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LargePiecesTest {
    private static final int PIECE = 1 << 20;

    private final TransferMemory memory = new TransferMemory(DataSize.ofMebibytes(256), () -> 0);

    private List<LargePieces> fill() {
        return Stream.generate(() -> new LargePieces(Optional.of(memory)))
                .limit(480)
                .filter(it -> it.allow(PIECE, false))
                .toList();
    }

    @Test
    void downloadsThatStallHoldASixteenthOfTheHeap() {
        List<LargePieces> stalled = fill();
        assertEquals(16, stalled.size());
        stalled.forEach(LargePieces::close);
        assertEquals(16, fill().size());
    }

    @Test
    void aClientThatStaysFastGetsRoomBesideThem() {
        var _ = fill();
        try (var fast = new LargePieces(Optional.of(memory))) {
            assertFalse(fast.allow(PIECE, false));
            assertTrue(IntStream.range(0, 1000).anyMatch(_ -> fast.allow(PIECE, false)));
            assertFalse(fast.allow(PIECE, true));
        }
    }
}
