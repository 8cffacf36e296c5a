package io.culver.standalone.server;

import io.culver.proto.routing.Nodes;
import io.culver.standalone.server.direct.DirectChannel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerServiceDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;

/** A service that only its own process calls. Callers get its channel before it has started. */
final class LocalService {
    private final ProcessParts process;
    private final String name = UUID.randomUUID().toString();
    private final DirectChannel channel;
    private final Nodes node;

    LocalService(ProcessParts process) {
        this.process = process;
        ManagedChannel transport = GrpcServers.inProcessChannel(name);
        process.closers().add(GrpcServers.closing(transport));
        channel = new DirectChannel(transport);
        node = Nodes.one(process.tracing().calling(channel));
    }

    Nodes node() {
        return node;
    }

    /**
     * @param direct the types of calls that their callers handle
     */
    void start(List<ServerServiceDefinition> services, Set<MethodType> direct, Executor threads) {
        process.closers().add(GrpcServers.closing(GrpcServers.inProcess(name, services, threads)));
        process.closers()
                .add(
                        channel.serve(
                                services,
                                direct,
                                threads,
                                Duration.ofSeconds(GrpcServers.DRAIN_SECONDS)));
    }
}
