package io.culver.proto.routing;

import io.culver.model.AccountId;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.FollowWeightRequest;
import io.culver.proto.mailbox.v1.NodeWeight;
import io.culver.proto.mailbox.v1.WeightsGrpc;
import io.culver.proto.search.v1.AdvanceRequest;
import io.culver.proto.search.v1.AdvanceResponse;
import io.culver.proto.search.v1.SearchGrpc;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.EquivalentAddressGroup;
import io.grpc.ManagedChannel;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Server;
import io.grpc.StatusOr;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.inprocess.InProcessSocketAddress;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** In-process servers that record the calls they receive, and channels to them. */
final class TestNodes implements AutoCloseable {
    private final String scheme = "test-" + UUID.randomUUID();
    private final Provider provider = new Provider();
    private final Map<String, Server> servers = new ConcurrentHashMap<>();
    private final Map<AccountId, String> receivers = new ConcurrentHashMap<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<NameResolver.Listener2> resolving = new CopyOnWriteArrayList<>();

    TestNodes() {
        NameResolverRegistry.getDefaultRegistry().register(provider);
    }

    void start(String name) throws IOException {
        var service =
                new SearchGrpc.SearchImplBase() {
                    @Override
                    public void advance(
                            AdvanceRequest request, StreamObserver<AdvanceResponse> response) {
                        receivers.put(IdCodec.accountId(request.getAccountId()), name);
                        response.onNext(AdvanceResponse.getDefaultInstance());
                        response.onCompleted();
                    }
                };
        start(name, service);
    }

    void start(String name, BindableService... services) throws IOException {
        var server = InProcessServerBuilder.forName(name);
        Arrays.stream(services).forEach(server::addService);
        servers.put(name, server.build().start());
    }

    /** The service as 0.6 has it, which passes each stream of weights to a handler. */
    static BindableService weights(Consumer<StreamObserver<NodeWeight>> handler) {
        return new WeightsGrpc.WeightsImplBase() {
            @Override
            public void follow(FollowWeightRequest request, StreamObserver<NodeWeight> out) {
                handler.accept(out);
            }
        };
    }

    void stop(String name) throws InterruptedException {
        Objects.requireNonNull(servers.remove(name)).shutdownNow().awaitTermination();
    }

    /** Opens a new channel to these nodes. */
    Nodes to(String... names) {
        return to(Nodes::ring, names);
    }

    Nodes to(Function<InProcessChannelBuilder, Ring> rings, String... names) {
        InProcessChannelBuilder builder =
                InProcessChannelBuilder.forTarget(scheme + ":///" + String.join(",", names));
        Ring ring = rings.apply(builder);
        ManagedChannel channel = builder.build();
        channels.add(channel);
        var _ = channel.getState(true);
        return Nodes.of(channel, ring);
    }

    /** Makes a call for an account and returns the name of the node that received it. */
    String ask(Nodes nodes, AccountId account) {
        ask(nodes.of(account), account);
        return receivers.getOrDefault(account, "no node");
    }

    void ask(Channel channel, AccountId account) {
        SearchGrpc.newBlockingStub(channel)
                .withWaitForReady()
                .withDeadlineAfter(10, TimeUnit.SECONDS)
                .advance(AdvanceRequest.newBuilder().setAccountId(IdCodec.encode(account)).build());
    }

    String receiverOf(AccountId account) {
        return receivers.getOrDefault(account, "no node");
    }

    /** From now on, all targets name these nodes. */
    void rename(String... names) {
        resolving.forEach(it -> it.onResult(resolved(names)));
    }

    private static NameResolver.ResolutionResult resolved(String... names) {
        List<EquivalentAddressGroup> addresses =
                Arrays.stream(names)
                        .map(InProcessSocketAddress::new)
                        .map(EquivalentAddressGroup::new)
                        .toList();
        return NameResolver.ResolutionResult.newBuilder()
                .setAddressesOrError(StatusOr.fromValue(addresses))
                .build();
    }

    /** Returns whether all channels ended without being forced. */
    boolean shutDownChannels() throws InterruptedException {
        for (ManagedChannel channel : channels) {
            if (!channel.shutdown().awaitTermination(1, TimeUnit.MINUTES)) {
                return false;
            }
        }
        return true;
    }

    /** Makes all channels reconnect to missing nodes immediately. */
    void reconnect() {
        channels.forEach(ManagedChannel::resetConnectBackoff);
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        servers.values().forEach(Server::shutdownNow);
        NameResolverRegistry.getDefaultRegistry().deregister(provider);
    }

    /** Resolves a target to the in-process servers that it names. */
    private final class Provider extends NameResolverProvider {
        @Override
        protected boolean isAvailable() {
            return true;
        }

        @Override
        protected int priority() {
            return 1;
        }

        @Override
        public String getDefaultScheme() {
            return scheme;
        }

        @Override
        public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
            return List.of(InProcessSocketAddress.class);
        }

        @Override
        public @Nullable NameResolver newNameResolver(URI target, NameResolver.Args args) {
            if (!scheme.equals(target.getScheme())) {
                return null;
            }
            return new NameResolver() {
                @Override
                public String getServiceAuthority() {
                    return "localhost";
                }

                @Override
                public void start(Listener2 listener) {
                    resolving.add(listener);
                    listener.onResult(resolved(target.getPath().substring(1).split(",", -1)));
                }

                @Override
                public void shutdown() {}
            };
        }
    }
}
