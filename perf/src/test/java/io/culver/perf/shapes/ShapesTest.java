package io.culver.perf.shapes;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ShapesTest {
    private static Shapes.Cost cost(long millis, long octets) {
        return new Shapes.Cost(Duration.ofMillis(millis), octets);
    }

    @Test
    void linearWorkPassesAndQuadraticWorkFails() {
        assertTrue(cost(1_000, 100_000).follows(cost(100, 10_000)));
        assertFalse(cost(10_000, 100_000).follows(cost(100, 10_000)));
    }

    @Test
    void moreOctetsOfOutputAllowMoreWork() {
        assertTrue(cost(10_000, 1_000_000).follows(cost(100, 10_000)));
    }
}
