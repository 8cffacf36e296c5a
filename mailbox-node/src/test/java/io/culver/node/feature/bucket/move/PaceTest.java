package io.culver.node.feature.bucket.move;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.DataSize;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PaceTest {
    private static final int MEBIBYTE = 1 << 20;

    private final ManualClock clock = new ManualClock();

    @Test
    void smallChunksCountAsLargerOnes() {
        var pace = new Pace(DataSize.ofMebibytes(1), clock, clock::advance);
        Instant begin = clock.instant();

        for (int i = 0; i <= MEBIBYTE / ObjectLimits.PACED_OCTETS; i++) {
            pace.chunk(100);
        }

        assertEquals(Duration.ofSeconds(1), Duration.between(begin, clock.instant()));
    }

    @Test
    void chunksThatArriveTogetherWaitForEachOther() {
        List<Long> seconds = new ArrayList<>();
        var pace = new Pace(DataSize.ofMebibytes(1), clock, it -> seconds.add(it.toSeconds()));

        for (int i = 0; i < 4; i++) {
            pace.chunk(MEBIBYTE);
        }

        assertEquals(List.of(0L, 1L, 2L, 3L), seconds);
    }
}
