package io.culver.perf.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class WorkTest {
    private static final Duration UNTIL_FULL = Duration.ofDays(1);

    private final List<Integer> numbers = new ArrayList<>();
    private final Work work = new Work(1, (_, it) -> numbers.add(it)).inRoundsOf(4);

    @Test
    void aLongWarmUpLeavesTheLaterUnitsUnused() throws Exception {
        work.warmingUpWithFirst(5).round(UNTIL_FULL);
        work.round(UNTIL_FULL);
        work.endWarmUp();
        work.round(UNTIL_FULL);

        assertEquals(List.of(0, 1, 2, 3, 4, 0, 1, 2, 3, 4, 5, 6, 7, 8), numbers);
    }

    @Test
    void otherWorkCountsOnAfterItsWarmUp() throws Exception {
        work.round(UNTIL_FULL);
        work.endWarmUp();
        work.round(UNTIL_FULL);

        assertEquals(List.of(0, 1, 2, 3, 4, 5, 6, 7), numbers);
    }
}
