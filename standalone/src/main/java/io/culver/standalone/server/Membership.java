package io.culver.standalone.server;

import io.culver.mailbox.grpc.PeerNodes;
import io.culver.mailbox.grpc.PeerWeights;
import io.culver.mailbox.grpc.SameStore;
import io.culver.mailbox.grpc.WeightsGrpcService;
import io.culver.mailbox.handover.AccountsInUse;
import io.culver.mailbox.handover.Handover;
import io.culver.mailbox.handover.OwnWeight;
import io.culver.mailbox.handover.Roster;
import io.culver.proto.routing.Nodes;
import io.culver.standalone.config.HandoverSettings;
import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.stream.Stream;

/** Builds the objects by which a mailbox node joins the others and leaves them. */
final class Membership {
    private final HandoverSettings times;
    private final OwnWeight weight = new OwnWeight();
    private final Handover handover;
    private final WeightsGrpcService service;

    Membership(
            HandoverSettings times,
            AccountsInUse accounts,
            Nodes nodes,
            PeerNodes peers,
            Roster roster,
            SameStore store,
            MeterRegistry meters) {
        this.times = times;
        handover = new Handover(weight, accounts, new PeerWeights(nodes, peers::ownName));
        service = new WeightsGrpcService(weight, accounts, nodes.ring(), roster, store);
        Gauge.builder("culver_node_weight", weight, it -> it.current().fraction()).register(meters);
    }

    /** These services and that of weights, which needs no grant and must never be refused. */
    List<ServerServiceDefinition> beside(List<ServerServiceDefinition> others) {
        return Stream.concat(others.stream(), Stream.of(service.definition())).toList();
    }

    /** Begins to take accounts. Closing the result hands them over. */
    AutoCloseable join() {
        Thread joining = Thread.ofVirtual().start(() -> handover.join(times.joinTime()));
        return () -> {
            handover.awaitSuccessor(times.successorTime());
            handover.leave(times.handoverTime());
            joining.interrupt();
        };
    }

    /** Ends the streams of callers. */
    void end() {
        weight.close();
    }
}
