package io.culver.standalone.server;

import io.culver.file.FileHandles;
import io.culver.file.HandleShare;
import io.culver.model.BindFailure;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.StoppingNodes;
import io.culver.proto.mailbox.v1.ProbesGrpc;
import io.culver.proto.routing.ProbeService;
import io.culver.proto.trust.Caller;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.server.netty.NodeConnections;
import io.culver.standalone.server.netty.ServerConnections;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** gRPC servers and channels, inside the process and between processes. */
final class GrpcServers {
    private static final int METADATA_OCTETS_MAX = 8 * 1024;
    static final long DRAIN_SECONDS = 10;

    /**
     * From 30 days on, gRPC never makes a channel idle. An idle channel forgets which nodes are up.
     */
    private static final int NEVER_IDLE_DAYS = 30;

    /** How often a server pings a silent caller. */
    private static final int CALLER_PING_SECONDS = 30;

    /** A caller that does not answer the ping is disconnected, which ends its subscriptions. */
    private static final int CALLER_SILENCE_SECONDS = 10;

    private GrpcServers() {}

    static Server inProcess(String name, List<ServerServiceDefinition> services, Executor threads) {
        var builder = InProcessServerBuilder.forName(name).executor(threads);
        services.forEach(builder::addService);
        return started(builder.build(), name);
    }

    static ManagedChannel inProcessChannel(String name) {
        return InProcessChannelBuilder.forName(name)
                .maxInboundMessageSize(CallLimits.MESSAGE)
                .build();
    }

    /** Listens for the command line, without TLS; port 0 picks a free one. */
    static Server network(
            InetSocketAddress address, List<ServerServiceDefinition> services, Executor threads) {
        return network(
                address,
                InsecureServerCredentials.create(),
                FileHandles.OF_THIS_PROCESS.commands(),
                services,
                threads);
    }

    /** Listens for other processes; port 0 picks a free one. */
    static Server network(
            InetSocketAddress address,
            ServerCredentials credentials,
            List<ServerServiceDefinition> services,
            Executor threads) {
        return network(
                address, credentials, FileHandles.OF_THIS_PROCESS.clients(), services, threads);
    }

    private static Server network(
            InetSocketAddress address,
            ServerCredentials credentials,
            HandleShare handles,
            List<ServerServiceDefinition> services,
            Executor threads) {
        var builder =
                ServerConnections.within(
                                handles, NettyServerBuilder.forAddress(address, credentials))
                        .addTransportFilter(new Caller.Identification())
                        .directExecutor()
                        .callExecutor(new ExceptProbes(threads))
                        .maxInboundMessageSize(CallLimits.MESSAGE)
                        .maxInboundMetadataSize(METADATA_OCTETS_MAX)
                        .flowControlWindow(CallLimits.STREAM_WINDOW)
                        .keepAliveTime(CALLER_PING_SECONDS, TimeUnit.SECONDS)
                        .keepAliveTimeout(CALLER_SILENCE_SECONDS, TimeUnit.SECONDS);
        services.forEach(builder::addService);
        return started(builder.build(), address.getHostString() + ":" + address.getPort());
    }

    /** These services and that of probes, which is neither traced nor counted as a call. */
    static List<ServerServiceDefinition> withProbes(
            List<ServerServiceDefinition> services, ProbeService probes, Executor threads) {
        return Stream.concat(services.stream(), Stream.of(probes.definition(threads))).toList();
    }

    /**
     * Probes stay on the threads of the network, so they are answered while all others are busy.
     */
    private record ExceptProbes(Executor threads) implements ServerCallExecutorSupplier {
        @Override
        public <Q, R> @Nullable Executor getExecutor(ServerCall<Q, R> call, Metadata headers) {
            return ProbesGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName())
                    ? null
                    : threads;
        }
    }

    /**
     * A channel to the nodes of a service. It detects within seconds that a node is gone, even if
     * the node is unused or the network drops packets silently.
     *
     * @param target a gRPC target such as {@code dns:///mailbox:7143}, or {@code host:port} of each
     *     node, comma-separated
     */
    static NettyChannelBuilder networkChannel(String target, ChannelCredentials credentials) {
        String nodes = target.contains(",") ? "listed:///" + target : target;
        return NodeConnections.configure(NettyChannelBuilder.forTarget(nodes, credentials))
                .intercept(new StoppingNodes())
                .maxInboundMessageSize(CallLimits.MESSAGE)
                .idleTimeout(NEVER_IDLE_DAYS, TimeUnit.DAYS);
    }

    static Server started(Server server, String where) {
        try {
            return server.start();
        } catch (IOException e) {
            throw new ConfigurationException(BindFailure.text(where, e), e);
        }
    }

    /**
     * Returns a resource that, when closed, stops accepting calls and waits for the running ones,
     * up to a limit.
     *
     * @param leave ends the streams that have no end of their own. It runs after callers were
     *     notified to use other nodes.
     */
    static AutoCloseable closing(Server server, Runnable... leave) {
        return () -> {
            server.shutdown();
            List.of(leave).forEach(Runnable::run);
            if (!server.awaitTermination(DRAIN_SECONDS, TimeUnit.SECONDS)) {
                server.shutdownNow();
            }
        };
    }

    static AutoCloseable closing(ManagedChannel channel) {
        return () -> {
            channel.shutdown();
            if (!channel.awaitTermination(DRAIN_SECONDS, TimeUnit.SECONDS)) {
                channel.shutdownNow();
            }
        };
    }
}
