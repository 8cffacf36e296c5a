package io.culver.proto.routing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.model.AccountId;
import io.culver.runtime.probe.Latency;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class SickNodesTest {
    private final SickNodes sick = new SickNodes();

    private static NodeCondition node(int delay, int storeDelay) {
        var store = new Latency(Duration.ofMillis(storeDelay), 0);
        return new NodeCondition(
                new Latency(Duration.ofMillis(delay), 0),
                Optional.of(store),
                Map.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private void probe(NodeCondition a, NodeCondition b, NodeCondition c) {
        for (int i = 0; i < 30; i++) {
            sick.tick(Map.of("a", a, "b", b, "c", c), Set.of("a", "b", "c"));
        }
    }

    private Set<String> passedOver(Weight a, Weight b, Weight c) {
        return new Routes(sick.apply(Map.of("a", a, "b", b, "c", c))).passedOver();
    }

    @Test
    void nodesThatHaveWithdrawnOrAreLeavingCountAgainstTheHalf() {
        probe(node(1, 1), node(2000, 1), node(1, 1));
        var leaving = new Weight(50, true);
        assertEquals(Set.of("b"), passedOver(Weight.FULL, Weight.FULL, Weight.FULL));
        assertEquals(Set.of("a"), passedOver(Weight.PASSED_OVER, Weight.FULL, Weight.FULL));
        assertEquals(Set.of("b"), passedOver(leaving, Weight.FULL, Weight.FULL));
        assertEquals(Set.of(), passedOver(leaving, Weight.FULL, leaving));
    }

    @Test
    void aNodeWithoutItsStoreIsPassedOverUnlessMostAre() {
        probe(node(1, 1), node(1, 5000), node(1, 5000));
        assertEquals(Set.of(), passedOver(Weight.FULL, Weight.FULL, Weight.FULL));
        probe(node(1, 1), node(1, 1), node(1, 5000));
        assertEquals(Set.of("c"), passedOver(Weight.FULL, Weight.FULL, Weight.FULL));
    }

    @Test
    void theLastNodeToReconnectAfterAnOutageIsNotPassedOver() {
        probe(node(1, 5000), node(1, 5000), node(1, 5000));
        for (int i = 0; i < SickNodes.TICKS_TO_RECONNECT; i++) {
            sick.tick(
                    Map.of("a", node(1, 1), "b", node(1, 1), "c", node(1, 5000)),
                    Set.of("a", "b", "c"));
        }
        assertEquals(Set.of(), passedOver(Weight.FULL, Weight.FULL, Weight.FULL));
    }

    @Test
    void aChangeIsAnnouncedToEachNodeThatACallerMayUseInstead() {
        var routes = new Routes(Map.of("a", Weight.FULL, "b", Weight.FULL, "c", Weight.FULL));
        var account = new AccountId(new UUID(1, 2));
        String own = routes.nodeOf(account).orElseThrow();
        String next = routes.with(own, Weight.PASSED_OVER).nodeOf(account).orElseThrow();
        assertEquals(Set.of(own), routes.possibleNodesOf(account, Set.of(next)));
        assertEquals(Set.of(own, next), routes.possibleNodesOf(account, Set.of(own)));
        assertEquals(Set.of("a", "b", "c"), routes.possibleNodesOf(account, Set.of("a", "b", "c")));
    }
}
