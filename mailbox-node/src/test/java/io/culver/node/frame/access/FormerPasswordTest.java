package io.culver.node.frame.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FormerPasswordTest {
    private static List<String> after(int changes, Duration between) {
        List<FormerPassword> all = List.of();
        for (int i = 0; i < changes; i++) {
            all =
                    new FormerPassword("$" + i, Instant.EPOCH.plus(between.multipliedBy(i)))
                            .addTo(all);
        }
        assertEquals(FormerPassword.KEPT, all.size());
        return all.stream().map(FormerPassword::phc).toList();
    }

    @Test
    void manyQuickChangesDisplaceNeitherTheFirstNorTheLast() {
        List<String> kept = after(100, Duration.ofMinutes(1));
        assertEquals(List.of("$0", "$99"), List.of(kept.getFirst(), kept.getLast()));
    }

    @Test
    void overTheYearsTheOldestGo() {
        assertEquals("$5", after(15, FormerPassword.PROTECTED).getFirst());
    }
}
