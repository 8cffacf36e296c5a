package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.runtime.probe.Latency;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A process without a store protects its temporary files unless it knows better. */
class PlainStoreTest {
    private static final NodeCondition PLAIN = node(Optional.of(true));

    private static NodeCondition node(Optional<Boolean> isPlain) {
        return new NodeCondition(
                Latency.NONE,
                Optional.empty(),
                Map.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                isPlain);
    }

    private static boolean isPlain(Set<String> ready, Map<String, NodeCondition> probed) {
        var ring = new Ring(ready, true);
        ring.probed(probed);
        return ring.isStorePlain();
    }

    @Test
    void onlyIfEachReadyNodeSaysSo() {
        Set<String> both = Set.of("a", "b");
        assertTrue(isPlain(both, Map.of("a", PLAIN, "b", PLAIN)));
        assertFalse(isPlain(both, Map.of("a", PLAIN, "b", node(Optional.of(false)))));
        assertFalse(isPlain(both, Map.of("a", PLAIN, "b", node(Optional.empty()))));
        assertFalse(isPlain(both, Map.of("a", PLAIN)));
        assertFalse(isPlain(Set.of(), Map.of("a", PLAIN)));
    }
}
