package io.culver.proto.routing;

import io.culver.proto.routing.RendezvousBalancer.Candidate;
import io.culver.runtime.probe.Slowness;
import io.grpc.ConnectivityState;
import io.grpc.LoadBalancer.PickResult;
import io.grpc.LoadBalancer.PickSubchannelArgs;
import io.grpc.LoadBalancer.SubchannelPicker;
import io.grpc.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Chooses a node for each call, based on the states that the nodes had when this picker was
 * created.
 */
final class Picker extends SubchannelPicker {
    private final Map<String, Candidate> ready;
    private final List<Candidate> inTurn;
    private final List<Candidate> missing;
    private final Routes routes;
    private final ConnectivityState state;
    private final Status failure;
    private final Ring ring;
    private final AtomicInteger turn = new AtomicInteger();

    /**
     * Picks among these nodes.
     *
     * @param state the overall state of the nodes
     * @param failure reported if no node can be reached
     */
    Picker(
            List<Candidate> nodes,
            Routes routes,
            ConnectivityState state,
            Status failure,
            Ring ring) {
        inTurn = nodes.stream().filter(Candidate::isReady).toList();
        ready = inTurn.stream().collect(Collectors.toMap(Candidate::name, it -> it));
        missing = nodes.stream().filter(it -> !it.isReady()).toList();
        this.routes = routes;
        this.state = state;
        this.failure = failure;
        this.ring = ring;
    }

    @Override
    public PickResult pickSubchannel(PickSubchannelArgs args) {
        String node = args.getCallOptions().getOption(Nodes.NODE);
        if (node != null) {
            return at(node);
        }
        if (ready.isEmpty()) {
            return state == ConnectivityState.TRANSIENT_FAILURE
                    ? PickResult.withError(failure)
                    : PickResult.withNoResult();
        }
        String key = args.getCallOptions().getOption(Nodes.KEY);
        if (key == null) {
            return PickResult.withSubchannel(next().subchannel());
        }
        long keyHash = Rendezvous.hash(key);
        if (args.getCallOptions().getOption(Nodes.SECOND)) {
            return at(second(keyHash).orElse(""));
        }
        Candidate chosen = first(keyHash);
        return PickResult.withSubchannel(
                chosen.subchannel(), ring.refused().tracer(keyHash, chosen.name()));
    }

    /** A call for one node fails instead of waiting until that node is ready. */
    private PickResult at(String node) {
        return Optional.ofNullable(ready.get(node))
                .map(it -> PickResult.withSubchannel(it.subchannel()))
                .orElseGet(() ->
                        PickResult.withDrop(
                                Status.UNAVAILABLE.withDescription("the node is not ready")));
    }

    /** A node that joins or stops passes on the turns that exceed its weight. */
    private Candidate next() {
        int now = turn.getAndIncrement();
        Candidate next = inTurn.get(Math.floorMod(now, inTurn.size()));
        return Weight.FULL.equals(routes.weights().get(next.name())) ? next : owner(now);
    }

    private Candidate first(long keyHash) {
        Candidate chosen = owner(keyHash);
        if (ring.refused().has(keyHash, chosen.name())) {
            Optional<String> other = second(keyHash).filter(this::hasSoundStore);
            if (other.isPresent()) {
                ring.count(true);
                return other.map(ready::get).orElseThrow();
            }
        }
        boolean isDetour = false;
        for (Candidate it : missing) {
            isDetour |= isBefore(it, chosen, keyHash);
        }
        ring.count(isDetour);
        return chosen;
    }

    /** If the store is slow for all, a second node would only add the load of the account. */
    private boolean hasSoundStore(String node) {
        NodeCondition condition = ring.conditions().get(node);
        return condition != null && Slowness.isSound(condition.storeDelay());
    }

    private Optional<String> second(long keyHash) {
        return routes.nodeOf(keyHash, Set.of(owner(keyHash).name()))
                .filter(it -> !routes.passedOver().contains(it));
    }

    private Candidate owner(long keyHash) {
        return routes.nodeOf(keyHash).map(ready::get).orElseThrow();
    }

    private static boolean isBefore(Candidate one, Candidate other, long keyHash) {
        int order =
                Long.compare(
                        Rendezvous.score(one.hash(), keyHash),
                        Rendezvous.score(other.hash(), keyHash));
        return order > 0 || (order == 0 && one.name().compareTo(other.name()) > 0);
    }
}
