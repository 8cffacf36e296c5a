package io.culver.proto.routing;

import io.culver.runtime.probe.Delays;
import io.culver.runtime.probe.Latency;
import io.culver.runtime.probe.Outliers;
import io.culver.runtime.probe.Slowness;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which nodes one caller passes over. Confined to the channel's synchronization context.
 */
final class SickNodes {
    private static final Logger log = LoggerFactory.getLogger(SickNodes.class);

    /** After an outage of the store, nodes reconnect one by one. */
    static final int TICKS_TO_RECONNECT = 15;

    private static final Latency WITHOUT_STORE = new Latency(Delays.FAILED, 0);

    private final Outliers<String> outliers = new Outliers<>();
    private int ticksWithSoundStores;
    private List<String> ejected = List.of();
    private Set<String> passedOver = Set.of();

    /**
     * To be called once a tick.
     *
     * @param known all nodes of the target
     */
    void tick(Map<String, NodeCondition> ready, Set<String> known) {
        // A node that is cut off from the others as well cannot know that it alone has no store.
        boolean areHalfSound =
                Slowness.areHalfSound(
                        ready.values().stream().map(NodeCondition::storeDelay).toList());
        ticksWithSoundStores =
                areHalfSound ? Math.min(ticksWithSoundStores + 1, TICKS_TO_RECONNECT) : 0;
        boolean areStoresSound = ticksWithSoundStores == TICKS_TO_RECONNECT;
        Map<String, Latency> latencies = new HashMap<>();
        ready.forEach((name, it) ->
                latencies.put(
                        name,
                        areStoresSound && it.hasFailingStore() ? WITHOUT_STORE : it.latency()));
        ejected = outliers.tick(latencies, known);
    }

    /**
     * The weights that the ready nodes have reported, except for those that this caller passes
     * over. Together with the nodes that have given up their weights, these are at most half of the
     * nodes that stay.
     */
    Map<String, Weight> apply(Map<String, Weight> reported) {
        List<Weight> staying = reported.values().stream().filter(it -> !it.isLeaving()).toList();
        long room = staying.size() / 2 - staying.stream().filter(Weight::isPassedOver).count();
        Set<String> chosen =
                ejected.stream()
                        .filter(it -> !reported.getOrDefault(it, Weight.PASSED_OVER).isPassedOver())
                        .limit(Math.max(0, room))
                        .collect(Collectors.toSet());
        Map<String, Weight> weights = new HashMap<>(reported);
        chosen.forEach(it -> weights.put(it, Weight.PASSED_OVER));
        logChanges(chosen, weights);
        passedOver = chosen;
        return weights;
    }

    private void logChanges(Set<String> chosen, Map<String, Weight> weights) {
        for (String node : weights.keySet()) {
            if (chosen.contains(node) && !passedOver.contains(node)) {
                log.atWarn()
                        .addKeyValue("node", node)
                        .log("Node is far slower than the others, and is passed over");
            } else if (passedOver.contains(node) && !Weight.PASSED_OVER.equals(weights.get(node))) {
                log.atInfo().addKeyValue("node", node).log("Node is no longer passed over");
            }
        }
    }
}
