package io.culver.storage.cassandra;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Detects unresponsive nodes: those that have had pending requests for some time and answered none.
 * A busy node answers late, but does answer. Thread-safe.
 *
 * @param <N> a node
 */
final class UnresponsiveNodes<N> {
    private final Map<N, Long> pendingSince = new ConcurrentHashMap<>();

    /** Records an answer from a node, or its removal. */
    void answered(N node) {
        pendingSince.remove(node);
    }

    /**
     * The nodes that have had pending requests since {@code time} and answered none. Empty if that
     * is half of the nodes or more: then the cause is probably not the nodes, and there is no
     * better node to ask. Must be called regularly, as it records when requests were first seen
     * pending.
     *
     * @param time as {@code now}, in nanoseconds of {@link System#nanoTime()}
     */
    Set<N> unresponsiveSince(
            long time, long now, Collection<? extends N> nodes, Predicate<N> hasPending) {
        Set<N> unresponsive =
                nodes.stream()
                        .filter(node -> isPendingSince(time, now, node, hasPending.test(node)))
                        .collect(Collectors.toSet());
        return 2 * unresponsive.size() < nodes.size() ? unresponsive : Set.of();
    }

    private boolean isPendingSince(long time, long now, N node, boolean hasPending) {
        if (!hasPending) {
            pendingSince.remove(node);
            return false;
        }
        return pendingSince.computeIfAbsent(node, _ -> now) - time <= 0;
    }
}
