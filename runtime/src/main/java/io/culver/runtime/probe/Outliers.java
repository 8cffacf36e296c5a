package io.culver.runtime.probe;

import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The {@link Ejection} of each of the nodes that one caller uses. Not thread-safe.
 *
 * @param <N> a node
 */
public final class Outliers<N> {
    private final Map<N, Ejection> ejections = new HashMap<>();

    /**
     * To be called once a tick. Returns the ejected nodes, those that are still slow first. The
     * caller must take at most half of its nodes.
     *
     * @param delays of the connected nodes
     * @param known all nodes: one that reconnects keeps its history
     */
    public List<N> tick(Map<N, Duration> delays, Collection<? extends N> known) {
        ejections.keySet().retainAll(known);
        List<N> recovering = delays.keySet().stream().filter(it -> of(it).isRecovering()).toList();
        for (Map.Entry<N, Duration> node : delays.entrySet()) {
            boolean isAnotherRecovering =
                    recovering.stream().anyMatch(it -> !it.equals(node.getKey()));
            of(node.getKey()).tick(node.getValue(), delays.values(), isAnotherRecovering);
        }
        return delays.keySet().stream()
                .filter(it -> of(it).isEjected())
                .sorted(
                        Comparator.comparing((N it) -> of(it).isRecovering())
                                .thenComparing(String::valueOf))
                .toList();
    }

    private Ejection of(N node) {
        return ejections.computeIfAbsent(node, _ -> new Ejection());
    }
}
