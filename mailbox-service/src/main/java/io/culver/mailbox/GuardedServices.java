package io.culver.mailbox;

import io.culver.mailbox.grpc.AdministrationLog;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.grpc.MetricsInterceptor;
import io.culver.mailbox.grpc.OriginInterceptor;
import io.culver.mailbox.grpc.ReleaseCheck;
import io.culver.mailbox.grpc.TokenInterceptor;
import io.culver.mailbox.peer.Peers;
import io.culver.proto.ErrorInterceptor;
import io.culver.proto.log.ReceivedFacts;
import io.culver.proto.server.CallingFrontEnd;
import io.grpc.BindableService;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC services of a mailbox node, behind the checks of their callers. */
final class GuardedServices {
    private static final Logger log = LoggerFactory.getLogger(GuardedServices.class);

    private final List<BindableService> nodes;
    private final Peers peers;

    /** The checks of calls by other nodes, the first one last. */
    private final List<ServerInterceptor> checks;

    private final List<ServerInterceptor> interceptors;

    /**
     * @param nodes the services for front ends and the search service
     * @param checks of calls by other nodes
     */
    GuardedServices(
            List<BindableService> nodes,
            List<ServerInterceptor> checks,
            Peers peers,
            MeterRegistry meters) {

        this.nodes = nodes;

        this.checks = new ArrayList<>(checks);
        this.peers = peers;
        this.checks.addFirst(ReleaseCheck.forFrontEnds(peers));
        this.checks.add(new CallingFrontEnd.Recognition());
        interceptors = List.of(errors(meters), new MetricsInterceptor(meters), new ReceivedFacts());
    }

    private static ErrorInterceptor errors(MeterRegistry meters) {
        return new ErrorInterceptor(
                fault -> log.atError().setCause(fault).log("gRPC call failed unexpectedly"),
                limit -> meters.counter("culver_limit_hits_total", "limit", limit).increment());
    }

    List<ServerServiceDefinition> forNodes() {
        return nodes.stream().map(it -> forNodes(it.bindService())).toList();
    }

    ServerServiceDefinition forNodes(ServerServiceDefinition service) {
        return ServerInterceptors.intercept(
                ServerInterceptors.intercept(service, checks), interceptors);
    }

    /**
     * All services, with further ones, for callers that know the token. Commands of operators are
     * logged.
     */
    List<ServerServiceDefinition> forOperators(
            AdministrationToken token, List<BindableService> further) {
        var gate = new TokenInterceptor(token);
        var commands = new AdministrationLog();
        return Stream.concat(
                        guarded(further.stream(), gate)
                                .map(service -> ServerInterceptors.intercept(service, commands)),
                        guarded(nodes.stream(), gate))
                .toList();
    }

    private Stream<ServerServiceDefinition> guarded(
            Stream<BindableService> unguarded, TokenInterceptor gate) {
        return unguarded
                .map(it -> ServerInterceptors.intercept(it, ReleaseCheck.forOperators(peers)))
                .map(it -> ServerInterceptors.intercept(asOperators(it), gate));
    }

    /** The service with errors and metrics. Its changes are recorded as those of an operator. */
    ServerServiceDefinition asOperators(ServerServiceDefinition service) {
        return ServerInterceptors.intercept(
                ServerInterceptors.intercept(service, OriginInterceptor.OF_OPERATORS),
                interceptors);
    }
}
