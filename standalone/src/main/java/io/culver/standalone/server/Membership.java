package io.culver.standalone.server;

import io.culver.mailbox.grpc.PeerNodes;
import io.culver.mailbox.grpc.PeerWeights;
import io.culver.mailbox.grpc.SameStore;
import io.culver.mailbox.grpc.WeightsGrpcService;
import io.culver.mailbox.handover.AccountsInUse;
import io.culver.mailbox.handover.Handover;
import io.culver.mailbox.handover.OwnWeight;
import io.culver.mailbox.handover.Roster;
import io.culver.mailbox.handover.Withdrawal;
import io.culver.proto.routing.NodeCondition;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.ProbeService;
import io.culver.proto.routing.Ring;
import io.culver.proto.routing.Weight;
import io.culver.standalone.config.HandoverSettings;
import io.culver.storage.StoreLayout;
import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds the objects by which a mailbox node joins the others and leaves them, also while it is
 * sick.
 */
final class Membership {
    /** The longest time for joining after a sickness: the node's code is compiled by then. */
    private static final Duration REJOIN = Duration.ofMinutes(1);

    private final HandoverSettings times;
    private final OwnWeight weight = new OwnWeight();
    private final Handover handover;
    private final WeightsGrpcService service;
    private final Withdrawal withdrawal = new Withdrawal(weight, this::rejoin);
    private final Ring ring;
    private final PeerNodes peers;
    private volatile Optional<Thread> joining = Optional.empty();

    Membership(
            HandoverSettings times,
            AccountsInUse accounts,
            Nodes nodes,
            PeerNodes peers,
            Roster roster,
            SameStore store,
            MeterRegistry meters) {
        this.times = times;
        this.peers = peers;
        ring = nodes.ring();
        handover = new Handover(weight, accounts, new PeerWeights(nodes, peers::ownName));
        service = new WeightsGrpcService(weight, accounts, ring, roster, store);
        Gauge.builder("culver_node_weight", weight, it -> it.current().fraction()).register(meters);
    }

    /** These services and that of weights, which needs no grant and must never be refused. */
    List<ServerServiceDefinition> beside(List<ServerServiceDefinition> others) {
        return Stream.concat(others.stream(), Stream.of(service.definition())).toList();
    }

    /** Begins to take accounts. Closing the result hands them over. */
    AutoCloseable join() {
        beginJoining(times.joinTime());
        return () -> {
            handover.awaitSuccessor(times.successorTime());
            handover.leave(times.handoverTime());
            joining.ifPresent(Thread::interrupt);
        };
    }

    private void beginJoining(Duration time) {
        joining = Optional.of(Thread.ofVirtual().start(() -> handover.join(time)));
    }

    private void rejoin() {
        beginJoining(Collections.min(List.of(times.joinTime(), REJOIN)));
    }

    /**
     * From now on, the node gives up its weight while its store is sick, and follows what callers
     * avoid.
     */
    void watch(Supplier<StoreLayout> store, ProbeService probes) {
        ring.listenToProbes(() -> tick(store.get(), probes));
    }

    private void tick(StoreLayout store, ProbeService probes) {
        Map<String, Weight> weights = ring.routes().weights();
        Set<String> avoided = new HashSet<>();
        Map<String, Withdrawal.Peer> others = new HashMap<>();
        for (Map.Entry<String, NodeCondition> node : ring.conditions().entrySet()) {
            avoided.addAll(node.getValue().avoided().keySet());
            if (!peers.isOwn(node.getKey())) {
                others.put(
                        node.getKey(),
                        new Withdrawal.Peer(
                                weights.getOrDefault(node.getKey(), Weight.NONE), node.getValue()));
            }
        }
        store.latency().ifPresent(it -> withdrawal.tick(it, others));
        probes.tick(store.latency());
        avoided.addAll(probes.avoided().keySet());
        peers.avoid(avoided);
        if (weight.current().isPassedOver()) {
            joining.ifPresent(Thread::interrupt);
        }
    }

    /** See {@link Withdrawal#readiness}. */
    Optional<Boolean> readiness() {
        return withdrawal.readiness();
    }

    /** Ends the streams of callers. */
    void end() {
        weight.close();
    }
}
