package io.culver.proto.routing;

import io.culver.model.AccountId;
import io.culver.proto.log.SentFacts;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.NameResolver;
import java.util.Set;

/**
 * The nodes of one service. Each method returns a channel that routes its calls in a different way.
 */
public final class Nodes {
    /** The key by which a call is routed: calls with equal keys go to the same node. */
    static final CallOptions.Key<String> KEY = CallOptions.Key.create("culver-route-key");

    /** The name of the only node that may receive a call. */
    static final CallOptions.Key<String> NODE = CallOptions.Key.create("culver-route-node");

    /** Whether a call goes to the second node in the rank of its key. */
    static final CallOptions.Key<Boolean> SECOND =
            CallOptions.Key.createWithDefault("culver-route-second", false);

    /** The ring that a channel's balancer keeps up to date. */
    static final NameResolver.Args.Key<Ring> RING = NameResolver.Args.Key.create("culver-ring");

    private final Channel channel;
    private final Ring ring;

    private Nodes(Channel channel, Ring ring) {
        this.channel = channel;
        this.ring = ring;
    }

    /** A service with a single node. */
    public static Nodes one(Channel channel) {
        return new Nodes(channel, new Ring(Set.of("the only one"), false));
    }

    /**
     * Creates the ring of a channel that is being built. Pass it to {@link #of} together with that
     * channel.
     */
    public static Ring ring(ManagedChannelBuilder<?> builder) {
        return attach(new Ring(Set.of(), false), builder);
    }

    /** As {@link #ring(ManagedChannelBuilder)}, for mailbox nodes, which report their weights. */
    public static Ring weightedRing(ManagedChannelBuilder<?> builder) {
        return attach(new Ring(Set.of(), true), builder);
    }

    private static Ring attach(Ring ring, ManagedChannelBuilder<?> builder) {
        builder.defaultLoadBalancingPolicy(RendezvousProvider.POLICY)
                .setNameResolverArg(RING, ring);
        return ring;
    }

    /**
     * A service with all nodes of a channel's target.
     *
     * @param ring that {@link #ring(ManagedChannelBuilder)} returned for the channel
     */
    public static Nodes of(Channel channel, Ring ring) {
        return new Nodes(channel, ring);
    }

    /** Any node in turn, for calls that concern no account. */
    public Channel any() {
        return ClientInterceptors.intercept(channel, new SentFacts());
    }

    /** The node of an account. */
    public Channel of(AccountId account) {
        return ClientInterceptors.intercept(ofKey(key(account)), SentFacts.about(account));
    }

    /**
     * The node that would have an account without its own. Calls fail immediately if there is none.
     */
    public Channel secondOf(AccountId account) {
        return ClientInterceptors.intercept(of(account), new Routing<>(SECOND, true));
    }

    /** The node of another key, for calls whose account is not known yet. */
    public Channel ofKey(String key) {
        return ClientInterceptors.intercept(any(), new Routing<>(KEY, key));
    }

    /**
     * The node of this name; calls fail immediately if it is not ready. For calls that serve all
     * sessions: they send no log context.
     */
    public Channel at(String node) {
        return ClientInterceptors.intercept(channel, new Routing<>(NODE, node));
    }

    /** These nodes, with an interceptor that sees how each call is routed. */
    Nodes through(io.grpc.ClientInterceptor interceptor) {
        return new Nodes(ClientInterceptors.intercept(channel, interceptor), ring);
    }

    public Ring ring() {
        return ring;
    }

    static String key(AccountId account) {
        return account.value().toString();
    }

    /** Sets an option of each call. */
    private record Routing<T>(CallOptions.Key<T> option, T value)
            implements io.grpc.ClientInterceptor {
        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(
                MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withOption(option, value));
        }
    }
}
