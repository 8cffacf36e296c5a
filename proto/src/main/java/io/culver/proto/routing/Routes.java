package io.culver.proto.routing;

import io.culver.model.AccountId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The node of each key, by weighted rendezvous hashing. Nodes of equal weight rank as in {@link
 * Rendezvous}, and a change of one node's weight moves keys only to or from that node. Immutable.
 */
public final class Routes {
    private final Map<String, Weight> weights;
    private final List<Node> nodes;

    private record Node(String name, long hash, Weight weight) {
        boolean isBefore(Node other, long key) {
            long score = Rendezvous.score(hash, key);
            long otherScore = Rendezvous.score(other.hash, key);
            int order = 0;
            if (weight.percent() != other.weight.percent()) {
                order = Double.compare(weighted(score), other.weighted(otherScore));
            } else if (weight.percent() == 0) {
                order = Boolean.compare(other.weight.isLeaving(), weight.isLeaving());
                order =
                        order != 0
                                ? order
                                : Boolean.compare(
                                        other.weight.isPassedOver(), weight.isPassedOver());
            }
            order = order != 0 ? order : Long.compare(score, otherScore);
            return order != 0 ? order > 0 : name.compareTo(other.name) > 0;
        }

        /** With this score, the chance of being first is in proportion to the weight. */
        private double weighted(long score) {
            double uniform = (((score ^ Long.MIN_VALUE) >>> 12) + 0.5) * 0x1p-52;
            return weight.percent() / -StrictMath.log(uniform);
        }
    }

    Routes(Map<String, Weight> weights) {
        this.weights = Map.copyOf(weights);
        // Full nodes first: comparing them with each other takes no logarithm.
        nodes =
                weights.entrySet().stream()
                        .map(it ->
                                new Node(it.getKey(), Rendezvous.hash(it.getKey()), it.getValue()))
                        .sorted((a, b) -> Integer.compare(b.weight.percent(), a.weight.percent()))
                        .toList();
    }

    /** The weights of the ready nodes, by name. */
    public Map<String, Weight> weights() {
        return weights;
    }

    /** The routes as they would be if this node were ready with this weight. */
    public Routes with(String node, Weight weight) {
        Map<String, Weight> changed = new HashMap<>(weights);
        changed.put(node, weight);
        return new Routes(changed);
    }

    /** The node that owns an account; empty if no node is ready. */
    public Optional<String> nodeOf(AccountId account) {
        return nodeOf(Rendezvous.hash(Nodes.key(account)));
    }

    Optional<String> nodeOf(long key) {
        return nodeOf(key, Set.of());
    }

    /** The node that would own a key without these nodes. */
    Optional<String> nodeOf(long key, Set<String> without) {
        @Nullable Node first = null;
        for (Node node : nodes) {
            if ((first == null || node.isBefore(first, key)) && !without.contains(node.name)) {
                first = node;
            }
        }
        return Optional.ofNullable(first).map(Node::name);
    }

    /** The names of the ready nodes that are {@linkplain Weight#isPassedOver passed over}. */
    public Set<String> passedOver() {
        return nodes.stream()
                .filter(it -> it.weight.isPassedOver())
                .map(Node::name)
                .collect(Collectors.toSet());
    }

    /**
     * The nodes at which some caller may have an account: its own; the next in rank, as long as
     * some caller avoids them; and the one that has it once all weights are final.
     *
     * @param avoided the nodes that some caller cannot reach, or passes over
     */
    public Set<String> possibleNodesOf(AccountId account, Set<String> avoided) {
        long key = Rendezvous.hash(Nodes.key(account));
        Set<String> possible = new HashSet<>();
        Optional<String> next = nodeOf(key);
        while (next.isPresent()) {
            possible.add(next.get());
            next = avoided.contains(next.get()) ? nodeOf(key, possible) : Optional.empty();
        }
        if (!weights.values().stream().allMatch(Weight.FULL::equals)) {
            Set<String> staying =
                    nodes.stream()
                            .filter(it -> !it.weight.isLeaving())
                            .map(Node::name)
                            .collect(Collectors.toSet());

            Rendezvous.first(staying, Nodes.key(account)).ifPresent(possible::add);
        }
        return possible;
    }
}
