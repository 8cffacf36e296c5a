package io.culver.mailbox.handover;

import io.culver.proto.routing.NodeCondition;
import io.culver.proto.routing.Weight;
import io.culver.runtime.probe.Delays;
import io.culver.runtime.probe.Ejection;
import io.culver.runtime.probe.Latency;
import io.culver.runtime.probe.Slowness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives up this node's weight while its store fails or is far slower than that of the others, and
 * lets it join again. Thread-safe. ADR 0109
 */
public final class Withdrawal {
    private static final Logger log = LoggerFactory.getLogger(Withdrawal.class);

    private final OwnWeight weight;
    private final Runnable rejoin;
    private final Ejection ejection = new Ejection();

    /** For how many ticks each peer has been ready. */
    private final Map<String, Integer> ages = new HashMap<>();

    private volatile Optional<Boolean> readiness = Optional.empty();

    /**
     * Changes nothing before the first tick.
     *
     * @param rejoin begins to raise the weight in steps; must not block
     */
    public Withdrawal(OwnWeight weight, Runnable rejoin) {
        this.weight = weight;
        this.rejoin = rejoin;
    }

    /** Another ready node, as this one sees it. */
    public record Peer(Weight weight, NodeCondition condition) {
        boolean reports() {
            return condition.store().isPresent();
        }

        /** Whether the node is ejected, or would be if fewer nodes were. */
        boolean isOut(List<Latency> stores, List<Latency> nodes) {
            return weight.isPassedOver()
                    || condition.latency().isOutlier(nodes)
                    || (reports() && condition.store().orElseThrow().isOutlier(stores));
        }
    }

    /**
     * To be called once a tick.
     *
     * @param store how long the store takes to answer this node
     * @param ready the other nodes, by their names
     */
    public synchronized void tick(Latency store, Map<String, Peer> ready) {
        List<Peer> peers = settled(ready);
        List<Latency> all = new ArrayList<>(List.of(store));
        peers.forEach(it -> all.add(it.condition.store().orElse(Latency.SILENT)));
        boolean wasEjected = ejection.isEjected();
        ejection.tick(store, all);
        if (wasEjected) {
            returnIfDue(peers, all);
        } else if (ejection.isEjected()) {
            withdraw(store);
        }
        boolean areMostReporting = 2 * peers.stream().filter(Peer::reports).count() >= all.size();
        boolean isCutOff = ejection.isEjected() && Slowness.isFailing(store.median());
        readiness = areMostReporting ? Optional.of(!isCutOff) : Optional.empty();
    }

    private void withdraw(Latency store) {
        log.atWarn()
                .addKeyValue("delay", store.median())
                .addKeyValue("slow_seconds", store.slowSeconds())
                .log("Store fails or is slow at this node; other nodes take its accounts");
        weight.withdraw();
    }

    /** A node that is needed takes its full weight at once. Otherwise it waits, and then joins. */
    private void returnIfDue(List<Peer> peers, List<Latency> stores) {
        boolean mustMakeRoom = ejection.recoveredTicks() > 0 && areTooManyOut(peers, stores);
        if (mustMakeRoom || !Slowness.areHalfSound(Latency.medians(stores))) {
            ejection.end();
            resume(Weight.FULL);
        } else if (!ejection.isEjected()) {
            resume(Weight.NONE);
            rejoin.run();
        }
    }

    /** Whether more than half of all nodes are out, if this one is. */
    private static boolean areTooManyOut(List<Peer> peers, List<Latency> stores) {
        List<Latency> nodes = new ArrayList<>(List.of(Latency.NONE));
        peers.forEach(it -> nodes.add(it.condition.latency()));
        long out = 1 + peers.stream().filter(it -> it.isOut(stores, nodes)).count();
        return 2 * out > nodes.size();
    }

    private void resume(Weight first) {
        log.atInfo().addKeyValue("needed", first.isFull()).log("Node takes accounts again");
        weight.resume(first);
    }

    /** Leaves out nodes that have only just started, as their first reports take a few ticks. */
    private List<Peer> settled(Map<String, Peer> ready) {
        ages.keySet().retainAll(ready.keySet());
        List<Peer> settled = new ArrayList<>();
        for (Map.Entry<String, Peer> peer : ready.entrySet()) {
            if (ages.merge(peer.getKey(), 1, Integer::sum) > Delays.WINDOW
                    || peer.getValue().reports()) {
                settled.add(peer.getValue());
            }
        }
        return settled;
    }

    /**
     * Whether this node should count as ready; empty if too few others report their stores. It is
     * not ready only while it alone has no store. Otherwise the first node to recover from an
     * outage would be the only one in DNS, and get all accounts.
     */
    public Optional<Boolean> readiness() {
        return readiness;
    }
}
