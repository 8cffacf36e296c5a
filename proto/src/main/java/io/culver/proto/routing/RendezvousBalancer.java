package io.culver.proto.routing;

import static io.grpc.ConnectivityState.CONNECTING;
import static io.grpc.ConnectivityState.IDLE;
import static io.grpc.ConnectivityState.READY;
import static io.grpc.ConnectivityState.SHUTDOWN;
import static io.grpc.ConnectivityState.TRANSIENT_FAILURE;

import io.culver.proto.mailbox.v1.ProbeRequest;
import io.culver.runtime.probe.Delays;
import io.culver.runtime.probe.Slowness;
import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import io.grpc.SynchronizationContext.ScheduledHandle;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a connection to each node. A {@link Picker} routes the calls; everything else runs in the
 * channel's synchronization context.
 */
final class RendezvousBalancer extends LoadBalancer {
    private static final Logger log = LoggerFactory.getLogger(RendezvousBalancer.class);

    private final Helper helper;
    private final Ring ring;
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final SickNodes sick = new SickNodes();
    private @Nullable ScheduledHandle ticks;
    private Status lastFailure = Status.UNAVAILABLE.withDescription("no node is known yet");

    RendezvousBalancer(Helper helper) {
        this.helper = helper;
        this.ring =
                Objects.requireNonNullElseGet(
                        helper.getNameResolverArgs().getArg(Nodes.RING),
                        () -> new Ring(Set.of(), false));
    }

    /** A node and the state of its connection. */
    private static final class Node {
        private final String name;
        private final Subchannel subchannel;
        private final Delays delays = new Delays();
        private ConnectivityState state = IDLE;
        private Weight weight = Weight.FULL;

        /** False once the target no longer names the node. */
        private boolean isNamed = true;

        /** Whether the connection leads to a node that is too old to get calls. */
        private boolean isTooOld;

        /** Whether the node has neither failed nor reported its weight since it was found. */
        private boolean isNew = true;

        /** Null unless the node is connected and its weight is followed. */
        private @Nullable WeightStream weights;

        /** Null unless the node is ready. */
        private @Nullable ProbeStream probes;

        Node(String name, Subchannel subchannel) {
            this.name = name;
            this.subchannel = subchannel;
        }

        /** Kubernetes takes a pod out of DNS as soon as it begins to stop, or loses its store. */
        boolean isWanted() {
            return isNamed || (state == READY && (weight.isLeaving() || weight.isPassedOver()));
        }

        void stopFollowing() {
            if (weights != null) {
                weights.close();
                weights = null;
            }
            if (probes != null) {
                probes.close();
                probes = null;
            }
        }

        void shutdown() {
            stopFollowing();
            subchannel.shutdown();
        }
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        Map<String, EquivalentAddressGroup> found = new LinkedHashMap<>();
        resolved.getAddresses().forEach(address -> found.put(name(address), address));
        if (found.isEmpty()) {
            Status empty = Status.UNAVAILABLE.withDescription("the target names no node");
            handleNameResolutionError(empty);
            return empty;
        }
        nodes.values().forEach(it -> it.isNamed = found.containsKey(it.name));
        found.forEach((name, address) -> {
            Node known = nodes.get(name);
            if (known == null) {
                add(name, address);
            } else {
                known.subchannel.updateAddresses(List.of(address));
            }
        });
        publish();
        if (ticks == null && ring.clock().isPresent()) {
            ticks =
                    helper.getSynchronizationContext()
                            .scheduleWithFixedDelay(
                                    this::tick,
                                    Slowness.TICK,
                                    Slowness.TICK,
                                    helper.getScheduledExecutorService());
        }
        return Status.OK;
    }

    /** Judges the probes so far, and sends the next ones. */
    private void tick() {
        Map<String, NodeCondition> conditions = new HashMap<>();
        for (Node node : nodes.values()) {
            if (node.probes == null) {
                node.delays.tickUnconnected();
            } else {
                node.delays.tick(System.nanoTime());
                conditions.put(node.name, node.probes.condition());
            }
        }
        sick.tick(conditions, nodes.keySet());
        if (!weights().equals(ring.routes().weights())) {
            publish();
        }
        ring.probed(conditions);
        ProbeRequest.Builder request = probeRequest(conditions.values());
        Set<String> passedOver = ring.routes().passedOver();
        for (Node node : nodes.values()) {
            if (node.probes != null) {
                node.probes.send(request, passedOver.contains(node.name));
            }
        }
    }

    private ProbeRequest.Builder probeRequest(Collection<NodeCondition> conditions) {
        long leastDelay =
                conditions.stream().mapToLong(it -> it.delay().toMillis()).min().orElse(0);
        return ProbeRequest.newBuilder()
                .setCaller(
                        ring.introduction()
                                .map(it -> new CallerName(it.role(), it.name()).toString())
                                .orElse(""))
                .setTimeMillis(ring.clock().orElseThrow().millis())
                .addAllAvoidedNodes(names(it -> it.state != READY))
                .addAllAvoidedNodes(ring.routes().passedOver())
                .addAllSlowServers(SickNeighbourCodec.encodeSlowServers(ring.slowServers()))
                .addAllSickNeighbours(SickNeighbourCodec.encode(ring.outsidePeers()))
                .setLeastDelayMillis(Math.toIntExact(leastDelay));
    }

    private Map<String, Weight> weights() {
        return sick.apply(
                nodes.values().stream()
                        .filter(it -> it.state == READY)
                        .collect(Collectors.toMap(it -> it.name, it -> it.weight)));
    }

    /** The name that all processes use for the node: the listed one, otherwise its address. */
    private static String name(EquivalentAddressGroup address) {
        String listed = address.getAttributes().get(ListedNodes.NAME);
        if (listed != null) {
            return listed;
        }
        return address.getAddresses().getFirst() instanceof InetSocketAddress inet
                ? inet.getAddress().getHostAddress() + ":" + inet.getPort()
                : address.getAddresses().getFirst().toString();
    }

    private void add(String name, EquivalentAddressGroup address) {
        CreateSubchannelArgs args = CreateSubchannelArgs.newBuilder().setAddresses(address).build();
        Node node = new Node(name, helper.createSubchannel(args));
        nodes.put(name, node);
        node.subchannel.start(state -> changed(node, state));
        node.subchannel.requestConnection();
    }

    private void changed(Node node, ConnectivityStateInfo now) {
        if (now.getState() == SHUTDOWN || nodes.get(node.name) != node) {
            return;
        }
        if (now.getState() == TRANSIENT_FAILURE || now.getState() == IDLE) {
            helper.refreshNameResolution();
        }
        if (now.getState() == IDLE) {
            node.subchannel.requestConnection();
        }
        if (now.getState() == TRANSIENT_FAILURE) {
            lastFailure = now.getStatus();
        }
        node.isNew &= now.getState() != TRANSIENT_FAILURE;
        // A failed node counts as failed until it is ready, however often it reconnects.
        boolean onlyTries = now.getState() == CONNECTING || now.getState() == IDLE;
        if (node.state != TRANSIENT_FAILURE || node.isTooOld || !onlyTries) {
            node.isTooOld = false;
            node.state = now.getState();
            follow(node);
            publish();
        }
    }

    /** Until a node has reported its weight, it gets calls only if no other node has any weight. */
    private void follow(Node node) {
        node.stopFollowing();
        if (node.state == READY && ring.clock().isPresent()) {
            node.probes =
                    new ProbeStream(node.subchannel.asChannel(), ring.clock().get(), node.delays);
        }
        if (node.state == READY && ring.isWeighted()) {
            node.weight = Weight.NONE;
            node.weights =
                    new WeightStream(
                            node.subchannel.asChannel(),
                            helper,
                            ring,
                            weight -> weigh(node, weight),
                            () -> refuse(node));
            node.weights.open();
        }
    }

    private void weigh(Node node, Weight weight) {
        node.weight = weight;
        node.isNew = false;
        publish();
    }

    /** The node counts as failed until its next connection, which may lead to an upgraded one. */
    private void refuse(Node node) {
        String reason = Ring.describeTooOld(node.name);
        log.atError()
                .addKeyValue("node", node.name)
                .addKeyValue("reason", reason)
                .log("Mailbox node is too old, and gets no calls");
        lastFailure = Status.UNAVAILABLE.withDescription(reason);
        node.stopFollowing();
        node.state = TRANSIENT_FAILURE;
        node.isTooOld = true;
        node.isNew = false;
        publish();
    }

    private Set<String> names(Predicate<Node> which) {
        return nodes.values().stream().filter(which).map(it -> it.name).collect(Collectors.toSet());
    }

    private void publish() {
        for (Node node : List.copyOf(nodes.values())) {
            if (!node.isWanted()) {
                nodes.remove(node.name);
                node.shutdown();
            }
        }
        var routes = new Routes(weights());
        List<Candidate> candidates =
                nodes.values().stream()
                        .map(it ->
                                new Candidate(
                                        it.name,
                                        Rendezvous.hash(it.name),
                                        it.subchannel,
                                        it.state == READY))
                        .toList();
        ConnectivityState state = overall(nodes.values());
        // The picker first, as listeners of the ring make calls immediately.
        helper.updateBalancingState(
                state, new Picker(candidates, routes, state, lastFailure, ring));
        ring.found(nodes.keySet(), names(it -> it.isTooOld));
        ring.changed(routes);
        if (names(it -> it.isNew).isEmpty()) {
            ring.allAnswered();
        }
    }

    private static ConnectivityState overall(Collection<Node> nodes) {
        if (nodes.stream().anyMatch(it -> it.state == READY)) {
            return READY;
        }
        return nodes.stream().allMatch(it -> it.state == TRANSIENT_FAILURE)
                ? TRANSIENT_FAILURE
                : CONNECTING;
    }

    @Override
    public void handleNameResolutionError(Status failure) {
        if (nodes.isEmpty()) { // otherwise the known nodes remain in use
            lastFailure = failure;
            publish();
        }
    }

    @Override
    public void requestConnection() {
        nodes.values().forEach(it -> it.subchannel.requestConnection());
    }

    @Override
    public void shutdown() {
        if (ticks != null) {
            ticks.cancel();
        }
        nodes.values().forEach(Node::shutdown);
        nodes.clear();
        ring.changed(new Routes(Map.of()));
    }

    /** A node as the picker sees it. */
    record Candidate(String name, long hash, Subchannel subchannel, boolean isReady) {}
}
