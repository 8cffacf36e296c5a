package io.culver.simulation.net;

import io.culver.simulation.time.SimulatedProcess;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolver;
import java.util.ArrayList;
import java.util.List;

/**
 * The channel of one process to the nodes. It connects the real balancer to simulated connections.
 * gRPC's own channel cannot be used, because it runs on the real clock.
 */
final class SimulatedChannel extends Channel {
    private static final String AUTHORITY = "simulation";

    private final Network network;
    private final SimulatedProcess from;
    private final NetworkView view;

    /** Has the role of gRPC's synchronization context. */
    private final SerialExecutor events;

    private final LoadBalancer balancer;
    private final List<SimulatedCall<?, ?>> waiting = new ArrayList<>();
    private LoadBalancer.SubchannelPicker picker =
            new LoadBalancer.FixedResultPicker(LoadBalancer.PickResult.withNoResult());

    /**
     * Starts connecting.
     *
     * @param args the arguments of the balancer
     */
    SimulatedChannel(
            Network network,
            SimulatedProcess from,
            NetworkView view,
            LoadBalancerProvider policy,
            NameResolver.Args args) {
        this.network = network;
        this.from = from;
        this.view = view;
        this.events = new SerialExecutor(from);
        this.balancer = policy.newLoadBalancer(new Balancing(args));
        view.follow(this::resolve);
        resolve();
    }

    private void resolve() {
        var resolved =
                LoadBalancer.ResolvedAddresses.newBuilder()
                        .setAddresses(view.addresses())
                        .setAttributes(Attributes.EMPTY)
                        .build();
        events.execute(() -> balancer.acceptResolvedAddresses(resolved));
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        return new SimulatedCall<>(network, from, this::route, method, options);
    }

    /**
     * Passes a call to the picker. If that neither selects a connected node nor refuses the call,
     * the call waits for the next picker.
     */
    private void route(SimulatedCall<?, ?> call) {
        if (!call.follow(picker)) {
            waiting.add(call);
        }
    }

    @Override
    public String authority() {
        return AUTHORITY;
    }

    /** The balancer's interface to the channel. */
    private final class Balancing extends LoadBalancer.Helper {
        private final NameResolver.Args args;

        Balancing(NameResolver.Args args) {
            this.args = args;
        }

        @Override
        public LoadBalancer.Subchannel createSubchannel(LoadBalancer.CreateSubchannelArgs wanted) {
            String node = wanted.getAddresses().getFirst().getAddresses().getFirst().toString();
            Link link = view.to(Network.place(node));
            return new NodeConnection(network, from, link, node, events);
        }

        @Override
        public void updateBalancingState(
                ConnectivityState state, LoadBalancer.SubchannelPicker next) {
            picker = next;
            List<SimulatedCall<?, ?>> again = List.copyOf(waiting);
            waiting.clear();
            again.forEach(SimulatedChannel.this::route);
        }

        /** Not needed: changes of the list are announced at once. */
        @Override
        public void refreshNameResolution() {}

        @Override
        public NameResolver.Args getNameResolverArgs() {
            return args;
        }

        @Override
        public String getAuthority() {
            return AUTHORITY;
        }

        @Override
        public ManagedChannel createOobChannel(EquivalentAddressGroup address, String authority) {
            throw new UnsupportedOperationException();
        }
    }
}
