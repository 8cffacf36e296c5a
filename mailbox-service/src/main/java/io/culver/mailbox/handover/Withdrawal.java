package io.culver.mailbox.handover;

import io.culver.proto.routing.NodeCondition;
import io.culver.proto.routing.StoreCondition;
import io.culver.proto.routing.Weight;
import io.culver.runtime.probe.Delays;
import io.culver.runtime.probe.Ejection;
import io.culver.runtime.probe.Slowness;
import java.time.Duration;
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

    private boolean isRejoining;

    private volatile Optional<Boolean> readiness = Optional.empty();
    private volatile Optional<StoreCondition> condition = Optional.empty();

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

        boolean isOut() {
            return weight.isPassedOver() || condition.hasFailingStore();
        }

        boolean isRecovering() {
            return condition.store().filter(StoreCondition::isRecovering).isPresent();
        }
    }

    /** What this node reports of its store; absent before the first tick. */
    public Optional<StoreCondition> condition() {
        return condition;
    }

    /**
     * To be called once a tick.
     *
     * @param delay of this node's store
     * @param ready the other nodes, by their names
     */
    public synchronized void tick(Duration delay, Map<String, Peer> ready) {
        List<Peer> peers = settled(ready);
        List<Duration> all = new ArrayList<>(List.of(delay));
        peers.forEach(it -> all.add(it.condition.storeDelay()));
        boolean wasEjected = ejection.isEjected();
        ejection.tick(delay, all, peers.stream().anyMatch(Peer::isRecovering));
        boolean isNeeded =
                !Slowness.areHalfSound(all) || (ejection.isRecovering() && areTooManyOut(peers));
        if (isNeeded && ejection.isEjected()) {
            ejection.end();
        }
        if (ejection.isEjected() && !wasEjected) {
            log.atWarn()
                    .addKeyValue("delay", delay)
                    .log("Store fails or is slow at this node; other nodes take its accounts");
            weight.withdraw();
        } else if (wasEjected && !ejection.isEjected()) {
            resume(isNeeded);
        }
        isRejoining &= weight.current().isJoining();
        condition = Optional.of(new StoreCondition(delay, isRejoining || ejection.isRecovering()));

        boolean areMostReporting = 2 * peers.stream().filter(Peer::reports).count() >= all.size();
        boolean isCutOff = ejection.isEjected() && Slowness.isFailing(delay);
        readiness = areMostReporting ? Optional.of(!isCutOff) : Optional.empty();
    }

    /** Without nodes that have only just started: their first reports take a few ticks. */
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

    private static boolean areTooManyOut(List<Peer> peers) {
        return 2 * (peers.stream().filter(Peer::isOut).count() + 1) > peers.size() + 1;
    }

    private void resume(boolean isNeeded) {
        log.atInfo().addKeyValue("needed", isNeeded).log("Node takes accounts again");
        weight.resume(isNeeded ? Weight.FULL : Weight.NONE);
        isRejoining = !isNeeded;
        if (isRejoining) {
            rejoin.run();
        }
    }
}
