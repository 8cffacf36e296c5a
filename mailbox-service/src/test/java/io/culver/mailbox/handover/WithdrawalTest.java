package io.culver.mailbox.handover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.proto.routing.NodeCondition;
import io.culver.proto.routing.Weight;
import io.culver.runtime.probe.Latency;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that know each other's weights at once, and each other's reports a tick later. */
class WithdrawalTest {
    private static final int FAILS = 5000;
    private static final int PAUSES = -1000;

    private final List<OwnWeight> weights = new ArrayList<>();
    private final List<Withdrawal> nodes = new ArrayList<>();
    private final List<Integer> rejoined = new ArrayList<>();
    private final Map<Integer, Latency> stores = new HashMap<>();
    private final Map<Integer, Latency> links = new HashMap<>();
    private int mostOut;

    private void start(int count) {
        for (int i = 0; i < count; i++) {
            int number = nodes.size();
            var weight = new OwnWeight();
            weight.set(Weight.FULL);
            weights.add(weight);
            nodes.add(new Withdrawal(weight, () -> rejoined.add(number)));
        }
    }

    private Withdrawal.Peer seen(int node) {
        var condition =
                new NodeCondition(
                        links.getOrDefault(node, Latency.NONE),
                        Optional.ofNullable(stores.get(node)),
                        Map.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        return new Withdrawal.Peer(weights.get(node).current(), condition);
    }

    /**
     * Returns the weights afterwards. Nodes without a delay report nothing, as those before 0.7.
     */
    @CanIgnoreReturnValue
    private List<Integer> tick(int count, int... millis) {
        for (int i = 0; i < count; i++) {
            Map<String, Withdrawal.Peer> all = new HashMap<>();
            IntStream.range(0, nodes.size()).forEach(it -> all.put("node " + it, seen(it)));
            for (int node = 0; node < millis.length; node++) {
                Map<String, Withdrawal.Peer> others = new HashMap<>(all);
                others.remove("node " + node);
                nodes.get(node).tick(probeStore(node, millis[node]), others);
            }
            mostOut =
                    Math.max(
                            mostOut,
                            (int)
                                    weights.stream()
                                            .filter(it -> it.current().isPassedOver())
                                            .count());
        }
        return weights.stream().map(it -> it.current().percent()).toList();
    }

    /** A negative delay is that of one probe in a pause, which is too short to move the median. */
    private Latency probeStore(int node, int millis) {
        long before = stores.getOrDefault(node, Latency.NONE).slowTicks();
        long slowTicks = before << 1 | (Math.abs(millis) >= 500 ? 1 : 0);
        var store = new Latency(Duration.ofMillis(Math.max(1, millis)), slowTicks);
        stores.put(node, store);
        return store;
    }

    private void startThree() {
        start(3);
        tick(30, 1, 1, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, FAILS})
    void aSickNodeGivesUpItsWeightAndReturnsByJoining(int millis) {
        startThree();
        assertEquals(List.of(100, 0, 100), tick(5, 1, millis, 1));
        weights.get(1).set(Weight.FULL); // as a join that was under way
        assertEquals(Weight.PASSED_OVER, weights.get(1).current());

        tick(20, 1, 1, 1);
        assertEquals(Weight.NONE, weights.get(1).current());
        assertEquals(List.of(1), rejoined);
    }

    @Test
    void nobodyMovesWhileAllAreSlowOrAfterAnOutage() {
        startThree();
        tick(2, FAILS, 1, 1);
        tick(60, FAILS, FAILS, FAILS);
        tick(60, 1, FAILS, FAILS);
        tick(5, 1, 1, FAILS);
        tick(60, 1500, 1500, 1500);
        assertEquals(0, mostOut);
    }

    @Test
    void aWithdrawnNodeRegainsItsWeightAtOnceInAnOutageOfAll() {
        startThree();
        tick(30, 1, FAILS, 1);
        assertEquals(List.of(100, 100, 100), tick(2, FAILS, FAILS, FAILS));
    }

    @Test
    void aNodeThatWaitsToReturnMakesRoomForOneThatFails() {
        startThree();
        tick(30, 1, FAILS, 1);
        tick(2, 1, 1, 1);
        assertEquals(List.of(100, 100, 0), tick(6, 1, 1, FAILS));
        assertEquals(1, mostOut);
    }

    @Test
    void aNodeThatWaitsToReturnMakesRoomForOneWhoseStoreIsSlow() {
        start(2);
        tick(30, 1, 1);
        tick(30, 1000, 1);
        assertEquals(List.of(0, 100), tick(6, 1, 1));
        assertEquals(List.of(100, 0), tick(5, 1, 1000));
        assertEquals(1, mostOut);
    }

    /** Until then, callers have no room to eject the slow one. */
    @Test
    void aNodeThatWaitsToReturnMakesRoomForOneThatAnswersLate() {
        startThree();
        tick(30, 1, 1000, 1);
        links.put(2, new Latency(Duration.ofSeconds(1), 0));
        assertEquals(List.of(100, 0, 100), tick(1, 1, 1000, 1));
        assertEquals(List.of(100, 100, 100), tick(1, 1, 1, 1));
    }

    @Test
    void aNodeWhoseStoreKeepsPausingGivesUpItsWeight() {
        startThree();
        for (int i = 0; i < 50; i++) {
            tick(2, 1, PAUSES, 1);
            assertEquals(List.of(100, i < 5 ? 100 : 0, 100), tick(4, 1, 1, 1));
        }
    }

    @Test
    void nobodyMovesIfTheStoreKeepsPausingForAll() {
        startThree();
        for (int i = 0; i < 50; i++) {
            tick(2, PAUSES, 1, 1);
            tick(1, PAUSES, PAUSES, PAUSES);
            tick(1, 1, PAUSES, PAUSES);
            tick(4, 1, 1, 1);
        }
        assertEquals(0, mostOut);
    }

    @Test
    void aWithdrawnNodeStaysOutWhileAnotherOneStarts() {
        start(2);
        tick(30, 1, 1);
        tick(30, 1, 1000);
        start(1);
        assertEquals(List.of(100, 0, 100), tick(3, 1, 1000));
        assertEquals(List.of(100, 0, 100), tick(3, 1, 1000, 1));
    }

    @Test
    void onlyANodeThatAloneHasNoStoreIsNotReady() {
        startThree();
        for (int i = 0; i < 60; i++) {
            tick(1, FAILS, FAILS, FAILS);
            assertEquals(Optional.of(true), nodes.get(1).readiness());
        }
        tick(30, 1, FAILS, 1);
        assertEquals(Optional.of(false), nodes.get(1).readiness());
        tick(1, 1, 1000, 1);
        assertEquals(Optional.of(true), nodes.get(1).readiness());
    }

    @Test
    void aNodeStaysIfTheOthersReportNothing() {
        start(3);
        assertEquals(List.of(100, 100, 100), tick(60, FAILS));
    }

    @Test
    void aWithdrawnNodeThatStopsDoesNotReturn() {
        startThree();
        tick(30, 1, FAILS, 1);
        var _ = weights.get(1).beginLeaving();
        tick(60, 1, 1, 1);
        assertEquals(new Weight(0, true), weights.get(1).current());
    }
}
