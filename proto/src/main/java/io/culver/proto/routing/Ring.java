package io.culver.proto.routing;

import io.culver.model.AccountId;
import io.culver.model.Release;
import io.culver.model.SickNeighbour;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.runtime.Waits;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The ready nodes of a service, as this process sees them. Thread-safe. */
public final class Ring {
    private static final Logger log = LoggerFactory.getLogger(Ring.class);

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final LongAdder calls = new LongAdder();
    private final LongAdder detours = new LongAdder();
    private final List<Runnable> weightListeners = new CopyOnWriteArrayList<>();

    private final List<Runnable> probeListeners = new CopyOnWriteArrayList<>();
    private final RefusedKeys refused = new RefusedKeys();
    private final LongAdder losses = new LongAdder();
    private final CountDownLatch firstAnswers = new CountDownLatch(1);
    private final boolean isWeighted;

    private volatile Routes routes;
    private volatile Set<String> known = Set.of();
    private volatile Map<String, NodeCondition> conditions = Map.of();
    private volatile Optional<InstantSource> clock = Optional.empty();
    private volatile List<String> tooOld = List.of();
    private volatile Supplier<List<SickNeighbour>> slowServers = List::of;
    private volatile Supplier<List<SickNeighbour>> outsidePeers = List::of;
    private volatile Optional<Introduction> introduction = Optional.empty();

    Ring(Set<String> ready, boolean isWeighted) {
        this.isWeighted = isWeighted;
        routes = new Routes(ready.stream().collect(Collectors.toMap(it -> it, _ -> Weight.FULL)));
    }

    /** Whether the nodes are asked for their weights. Otherwise all have the full one. */
    boolean isWeighted() {
        return isWeighted;
    }

    /** To be called before the channel connects. */
    public void introduce(Introduction own) {
        introduction = Optional.of(own);
    }

    /**
     * Has the nodes probed, and their clocks compared with this one. To be called before the
     * channel connects.
     */
    public void probeWith(InstantSource own) {
        clock = Optional.of(own);
    }

    /** Empty if the nodes are not probed. */
    Optional<InstantSource> clock() {
        return clock;
    }

    RefusedKeys refused() {
        return refused;
    }

    /** The results of probing the ready nodes, as of the last tick. */
    public Map<String, NodeCondition> conditions() {
        return conditions;
    }

    /** Whether each ready mailbox node has reported lately that it has no master keys. */
    public boolean isStorePlain() {
        Map<String, NodeCondition> probed = conditions;
        Set<String> ready = ready();
        return !ready.isEmpty()
                && ready.stream()
                        .allMatch(it ->
                                Optional.ofNullable(probed.get(it))
                                        .flatMap(NodeCondition::isPlain)
                                        .orElse(false));
    }

    void probed(Map<String, NodeCondition> now) {
        conditions = Map.copyOf(now);
        refused.forgetOld();
        for (Runnable listener : probeListeners) {
            try {
                listener.run();
            } catch (RuntimeException fault) {
                // gRPC would end the channel for good.
                log.atWarn()
                        .setCause(fault)
                        .log("Results of probes were not used; the next ones follow in a second");
            }
        }
    }

    /** As {@link #listen}, for each tick, after {@link #conditions} has its results. */
    public void listenToProbes(Runnable listener) {
        probeListeners.add(listener);
    }

    /** Lets the probes name the outside servers that this process finds slow. */
    public void report(Supplier<List<SickNeighbour>> servers) {
        slowServers = servers;
    }

    List<SickNeighbour> slowServers() {
        return slowServers.get();
    }

    /** Lets the probes name the peers of this process that are outside the private networks. */
    public void report(PrivateNetworks networks) {
        outsidePeers = networks::findings;
    }

    /** Lets a process without a store learn from the probes whether the upgrade is finalized. */
    public void followUpgrade(PrivateNetworks networks) {
        listenToProbes(() ->
                conditions.values().stream()
                        .flatMap(it -> it.isFinalized().stream())
                        .reduce(Boolean::logicalOr)
                        .ifPresent(networks::learn));
    }

    List<SickNeighbour> outsidePeers() {
        return outsidePeers.get();
    }

    Optional<Introduction> introduction() {
        return introduction;
    }

    /** The present routes. */
    public Routes routes() {
        return routes;
    }

    /** The names of the ready nodes. */
    public Set<String> ready() {
        return routes.weights().keySet();
    }

    /** The names of all nodes of the target, also of those that are not ready. */
    public Set<String> all() {
        Set<String> all = new HashSet<>(known);
        all.addAll(ready());
        return all;
    }

    void found(Set<String> nodes, Set<String> tooOldNodes) {
        known = Set.copyOf(nodes);

        tooOld = tooOldNodes.stream().sorted().toList();
    }

    /** The connected mailbox nodes before {@link Release#OLDEST_NEIGHBOUR}. They are not ready. */
    public List<String> tooOld() {
        return tooOld;
    }

    /** Names such a node, and what the operator must do. */
    public static String describeTooOld(String node) {
        return "mailbox node %s runs a version before %s, which cannot work beside %s: stop all such nodes, or upgrade the cluster to %s first"
                .formatted(
                        node, Release.OLDEST_NEIGHBOUR, Release.latest(), Release.OLDEST_NEIGHBOUR);
    }

    void allAnswered() {
        firstAnswers.countDown();
    }

    /** Waits until each mailbox node has answered once or has failed, but not longer than this. */
    public void awaitFirstAnswers(Duration most) {
        Waits.within(most, firstAnswers::await);
    }

    /** The node that owns an account; empty if no node is ready. */
    public Optional<String> nodeOf(AccountId account) {
        return routes.nodeOf(account);
    }

    /** The node that gets the calls of {@link Nodes#ofKey}; empty if no node is ready. */
    public Optional<String> nodeOfKey(String key) {
        return routes.nodeOf(Rendezvous.hash(key));
    }

    /** The one of these nodes that owns a key, for work that only some nodes do. */
    public static Optional<String> nodeAmong(Set<String> nodes, String key) {
        return Rendezvous.first(nodes, key);
    }

    /**
     * Adds a listener for changes of the ready nodes. The listener must not block: until it
     * returns, the channel does not react to changes of its nodes.
     */
    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    /** As {@link #listen}, for changes of weights while the ready nodes stay the same. */
    public void listenToWeights(Runnable listener) {
        weightListeners.add(listener);
    }

    /** Waits until a node is ready, but not longer than this. */
    public void awaitReady(Duration most) {
        if (!ready().isEmpty()) {
            return;
        }
        var isReady = new CountDownLatch(1);
        Runnable listener =
                () -> {
                    if (!ready().isEmpty()) {
                        isReady.countDown();
                    }
                };
        listeners.add(listener);
        try {
            listener.run(); // in case a node became ready before the listener was added
            Waits.within(most, isReady::await);
        } finally {
            listeners.remove(listener);
        }
    }

    void changed(Routes now) {
        Map<String, Weight> before = routes.weights();
        routes = now;
        if (!before.keySet().equals(ready())) {
            losses.add(before.keySet().stream().filter(it -> !ready().contains(it)).count());
            listeners.forEach(Runnable::run);
        } else if (!before.equals(now.weights())) {
            weightListeners.forEach(Runnable::run);
        }
    }

    /** How often a node has ceased to be ready. */
    public long losses() {
        return losses.sum();
    }

    void count(boolean isDetour) {
        calls.increment();
        if (isDetour) {
            detours.increment();
        }
    }

    /** The number of calls that were routed by an account or another key. */
    public long calls() {
        return calls.sum();
    }

    /** The number of these calls that went to another node because the key's own was not ready. */
    public long detours() {
        return detours.sum();
    }
}
