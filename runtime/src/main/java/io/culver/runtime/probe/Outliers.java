package io.culver.runtime.probe;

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
     * To be called once a tick. Returns the ejected nodes: those that are still slow first, and the
     * one that has been healthy longest last. At most half of the connected nodes are among them.
     *
     * @param known all nodes: one that loses its connection stays ejected
     */
    public List<N> tick(Map<N, Latency> connected, Collection<? extends N> known) {
        ejections.keySet().retainAll(known);
        connected.forEach((node, latency) -> of(node).tick(latency, connected.values()));
        ejected().stream()
                .filter(connected::containsKey)
                .skip(connected.size() / 2)
                .forEach(it -> of(it).end());
        return ejected();
    }

    private List<N> ejected() {
        Comparator<N> byRecovery = Comparator.comparingInt(it -> of(it).recoveredTicks());
        return ejections.keySet().stream()
                .filter(it -> of(it).isEjected())
                .sorted(byRecovery.thenComparing(String::valueOf))
                .toList();
    }

    private Ejection of(N node) {
        return ejections.computeIfAbsent(node, _ -> new Ejection());
    }
}
