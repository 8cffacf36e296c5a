package io.culver.standalone.server;

import io.culver.proto.client.CallLimits;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.Ring;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.config.ConfigurationException;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;

/** Connects a process to the nodes of another service. */
final class ServiceNodes {
    /** The longest time between two attempts to reach a lost node. */
    private static final Duration RECONNECTION = Duration.ofSeconds(5);

    /**
     * How long a start waits to learn the versions of mailbox nodes. A silent one is judged later.
     */
    private static final Duration FIRST_ANSWERS = Duration.ofSeconds(3);

    private final ProcessParts process;
    private final ServiceTrust trust;

    ServiceNodes(ProcessParts process, ServiceTrust trust) {
        this.process = process;
        this.trust = trust;
    }

    Nodes mailbox() {
        String target = process.settings().mailbox().target();
        Nodes nodes = connect(ProcessRole.MAILBOX, "culver.mailbox.target", target);
        nodes.ring().awaitFirstAnswers(FIRST_ANSWERS);
        process.goodbyes().add(() -> process.introduction().leave(nodes));
        return nodes;
    }

    Nodes search() {
        String target = process.settings().search().target();
        return connect(ProcessRole.SEARCH, "culver.search.target", target);
    }

    private Nodes connect(ProcessRole service, String key, String target) {
        NettyChannelBuilder builder =
                GrpcServers.networkChannel(target, trust.channel(service))
                        .flowControlWindow(CallLimits.STREAM_WINDOW);
        Ring ring =
                service == ProcessRole.MAILBOX ? Nodes.weightedRing(builder) : Nodes.ring(builder);
        ring.introduce(process.introduction());
        ring.probeWith(process.clock());
        ring.report(process.slowCalls()::servers);
        ring.report(process.networks());
        ManagedChannel channel = build(builder, key, target);
        Reconnection.keepTrying(channel, RECONNECTION, process.random());
        process.closers().add(GrpcServers.closing(channel));
        var _ = channel.getState(true); // connects now: the ring is read before the first call
        RouteMetrics.register(service.toString(), ring, process.meters());
        return Nodes.of(process.tracing().calling(channel), ring);
    }

    /** Checks the form of a target, and makes no connection. */
    static void check(String key, String target) {
        var builder = GrpcServers.networkChannel(target, InsecureChannelCredentials.create());
        var _ = build(builder, key, target).shutdownNow();
    }

    private static ManagedChannel build(NettyChannelBuilder builder, String key, String target) {
        return ConfigurationException.check(key + " is " + target, builder::build);
    }
}
