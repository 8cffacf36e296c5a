package io.culver.simulation.net;

import io.culver.simulation.time.SimulatedProcess;
import io.grpc.Channel;
import io.grpc.ForwardingChannelBuilder2;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.util.Map;
import java.util.Objects;

/**
 * Builds a simulated channel from the settings for production, and fails for settings that are not
 * simulated.
 */
public final class SimulatedChannelBuilder
        extends ForwardingChannelBuilder2<SimulatedChannelBuilder> {
    private final Network network;
    private final SimulatedProcess from;
    private final NetworkView view;
    private final NameResolver.Args.Builder args;
    private String policy = "none";

    public SimulatedChannelBuilder(Network network, SimulatedProcess from, NetworkView view) {
        this.network = network;
        this.from = from;
        this.view = view;
        this.args =
                NameResolver.Args.newBuilder()
                        .setDefaultPort(0)
                        .setProxyDetector(_ -> null)
                        .setSynchronizationContext(
                                new SynchronizationContext((_, bug) -> network.scheduler.fail(bug)))
                        .setServiceConfigParser(new NoConfig());
    }

    @Override
    protected ManagedChannelBuilder<?> delegate() {
        throw new UnsupportedOperationException("not simulated");
    }

    @Override
    public SimulatedChannelBuilder defaultLoadBalancingPolicy(String name) {
        policy = name;
        return this;
    }

    @Override
    public <X> SimulatedChannelBuilder setNameResolverArg(NameResolver.Args.Key<X> key, X value) {
        args.setArg(key, value);
        return this;
    }

    /** Creates the channel, which starts connecting. */
    public Channel open() {
        var provider = LoadBalancerRegistry.getDefaultRegistry().getProvider(policy);
        return new SimulatedChannel(
                network, from, view, Objects.requireNonNull(provider, policy), args.build());
    }

    /** gRPC requires a parser even without anything to parse. */
    private static final class NoConfig extends NameResolver.ServiceConfigParser {
        @Override
        public NameResolver.ConfigOrError parseServiceConfig(Map<String, ?> config) {
            return NameResolver.ConfigOrError.fromError(Status.UNIMPLEMENTED);
        }
    }
}
