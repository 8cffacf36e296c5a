package io.culver.proto.routing;

import io.culver.model.time.Clocks;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes accounts by the names that nodes report, so that a node gets the same accounts again when
 * it returns with another address. A node without a name keeps that of the {@link Ring}; if none
 * has one, routing is unchanged. Thread-safe.
 */
public final class NamedNodes implements ClientInterceptor {
    /** Longer than a node needs to restart, and than a set of new nodes needs to start. */
    static final Duration SETTLING = Duration.ofMinutes(5);

    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Executor THREADS = Thread::startVirtualThread;
    private static final Logger log = LoggerFactory.getLogger(NamedNodes.class);

    private final Nodes nodes;
    private final Function<Channel, String> requestName;
    private final InstantSource clock;

    /** The ready nodes, by their names in the ring. */
    private final Map<String, Node> ready = new HashMap<>();

    /** The ring's names of the nodes, by their own names. Empty if no node has one. */
    private volatile Map<String, String> addresses = Map.of();

    /** The ring's names of the nodes that get no accounts, as they are slow. */
    private volatile Set<String> passedOver = Set.of();

    private volatile Instant changed = Instant.MIN;

    /** Stays true while the only ready node has not reported its name yet. */
    private volatile boolean hasSeenNames;

    private NamedNodes(Nodes nodes, Function<Channel, String> requestName, InstantSource clock) {
        this.nodes = nodes;
        this.requestName = requestName;
        this.clock = Clocks.monotonic(clock);
    }

    /** One connection to an address: the next one may reach another node. */
    private static final class Node {
        /** Null until the node has responded; it gets no accounts meanwhile. */
        private @Nullable String name;
    }

    /**
     * Asks each node for its name whenever it becomes ready.
     *
     * @param requestName calls one node, and returns its name or an empty text; it may block
     */
    public static NamedNodes of(
            Nodes nodes, Function<Channel, String> requestName, InstantSource clock) {
        var named = new NamedNodes(nodes, requestName, clock);
        nodes.ring().listen(named::followRing);
        nodes.ring().listenToWeights(named::followRing);
        named.followRing();
        return named;
    }

    /** The nodes, with accounts routed by names. */
    public Nodes nodes() {
        return nodes.through(this);
    }

    /** The names by which accounts are routed now. Empty if no node has a name of its own. */
    public Set<String> names() {
        return addresses.keySet();
    }

    /**
     * Whether a node is passed over, or nodes have names and one came or left in the last minutes.
     * Then an account may be at a node that only stands in for another one.
     */
    public boolean isSettling() {
        return !passedOver.isEmpty()
                || (hasSeenNames && clock.instant().isBefore(changed.plus(SETTLING)));
    }

    private synchronized void followRing() {
        Set<String> now = nodes.ring().ready();
        Set<String> before = passedOver;
        passedOver = nodes.ring().routes().passedOver();
        if (ready.keySet().retainAll(now) || !before.equals(passedOver)) {
            publish();
        }
        for (String address : now) {
            var node = new Node();
            if (ready.putIfAbsent(address, node) == null) {
                changed = clock.instant();
                THREADS.execute(() -> identify(address, node));
            }
        }
    }

    private void identify(String address, Node node) {
        try {
            setName(address, node, requestName.apply(nodes.at(address)));
        } catch (StatusRuntimeException e) {
            log.atDebug()
                    .addKeyValue("node", address)
                    .setCause(e)
                    .log("Node did not report its name; the request is repeated");
            if (isReady(address, node)) {
                CompletableFuture.delayedExecutor(RETRY.toMillis(), TimeUnit.MILLISECONDS, THREADS)
                        .execute(() -> identify(address, node));
            }
        }
    }

    private synchronized boolean isReady(String address, Node node) {
        return node.equals(ready.get(address));
    }

    private synchronized void setName(String address, Node node, String name) {
        if (isReady(address, node)) {
            if (addresses.containsKey(name)) {
                log.atWarn()
                        .addKeyValue("name", name)
                        .addKeyValue("node", address)
                        .log("Two nodes have the same name; only one of them gets accounts");
            }
            node.name = name.isEmpty() ? address : name;
            publish();
        }
    }

    private void publish() {
        Map<String, String> found = new HashMap<>();
        boolean hasNames = false;
        for (var entry : ready.entrySet()) {
            String name = entry.getValue().name;
            if (name != null && !passedOver.contains(entry.getKey())) {
                // All processes choose the same one of two nodes with one name.
                found.merge(name, entry.getKey(), (a, b) -> a.compareTo(b) < 0 ? a : b);
                hasNames |= !name.equals(entry.getKey());
            }
        }
        changed = clock.instant();
        if (hasNames) {
            hasSeenNames = true;
        }
        addresses = hasNames ? Map.copyOf(found) : Map.of();
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        Map<String, String> known = addresses;
        String key = options.getOption(Nodes.KEY);
        Optional<String> name =
                key == null ? Optional.empty() : Ring.nodeAmong(known.keySet(), key);
        if (key != null && name.isPresent() && options.getOption(Nodes.SECOND)) {
            Set<String> others = new HashSet<>(known.keySet());
            others.remove(name.get());
            name = Ring.nodeAmong(others, key);
        }
        Optional<String> address = name.map(known::get);
        address.ifPresent(_ -> nodes.ring().count(false));
        return next.newCall(
                method, address.map(it -> options.withOption(Nodes.NODE, it)).orElse(options));
    }
}
