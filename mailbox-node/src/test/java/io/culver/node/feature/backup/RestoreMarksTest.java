package io.culver.node.feature.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.culver.mailbox.store.memory.MemoryStore;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A move to another datacenter meets other moves, and restores. */
class RestoreMarksTest {
    private static final Instant NOW = Instant.EPOCH;

    private final RestoreMarks marks = new RestoreMarks(MemoryStore.open().accounts().registry());
    private final Random random = new Random(1);

    @Test
    void nodesThatStartTogetherShareOneMove() {
        marks.beginMove("a", NOW, random);
        RestoreMarks.Restore first = marks.restore().orElseThrow();
        marks.beginMove("a", NOW.plusSeconds(1), random);

        assertEquals(Optional.of("a"), first.formerHome());
        assertEquals(Optional.of(first), marks.restore());
    }

    @Test
    void aMoveSparesNoAccountThatAnUnfinishedRestoreMustRenew() {
        RestoreMarks.Restore restore = marks.begin(NOW, random);
        marks.beginMove("a", NOW, random);

        assertEquals(Optional.empty(), marks.restore().orElseThrow().formerHome());
        assertNotEquals(restore.id(), marks.restore().orElseThrow().id());
    }

    @Test
    void aBackupThatWasTakenDuringAMoveIsRenewedWhole() {
        marks.beginMove("a", NOW, random);

        assertEquals(Optional.empty(), marks.begin(NOW, random).formerHome());
    }
}
