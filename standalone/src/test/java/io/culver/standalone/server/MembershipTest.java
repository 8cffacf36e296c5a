package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.grpc.PeerNodes;
import io.culver.mailbox.grpc.SameStore;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.handover.Roster;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.proto.IdCodec;
import io.culver.proto.client.Backoff;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.ListRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.Ring;
import io.culver.proto.routing.Routes;
import io.culver.proto.routing.Weight;
import io.culver.runtime.Waits;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.HandoverSettings;
import io.culver.testkit.net.ReservedPort;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mailbox nodes with one store, which reach each other over the network. */
@Tag("slow")
class MembershipTest {
    private static final List<AccountId> ACCOUNTS =
            LongStream.range(1, 91).mapToObj(i -> new AccountId(new UUID(i, i))).toList();
    private static final Duration LONG = Duration.ofMinutes(2);

    private final Store store = MemoryStore.open();
    private final Closers closers = new Closers();
    private final List<String> names = new ArrayList<>();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final Set<Integer> percents = ConcurrentHashMap.newKeySet();
    private Nodes caller;

    /** That of the first node. */
    private Duration successorTime = Duration.ZERO;

    private record Node(
            String name, MeterRegistry meters, Ring ring, Server server, Closers parts) {
        long loads() {
            return meters.get("culver_owner_load_seconds").timer().count();
        }
    }

    /**
     * Beside a node that does not say what would move, another one takes its whole time to join.
     */
    private static final class WithoutOffers implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            if (!"ListMoving".equals(call.getMethodDescriptor().getBareMethodName())) {
                return next.startCall(call, headers);
            }
            call.close(Status.UNAVAILABLE, new Metadata());
            return new ServerCall.Listener<>() {};
        }
    }

    @BeforeEach
    void prepare() throws IOException {
        ACCOUNTS.forEach(id -> store.accountLog().create(id, Head.EMPTY));
        while (names.size() < 3) {
            names.add("127.0.0.1:" + ReservedPort.next());
        }
        caller = connect();
        caller.ring()
                .listenToWeights(() ->
                        caller.ring()
                                .routes()
                                .weights()
                                .values()
                                .forEach(it -> percents.add(it.percent())));
    }

    @AfterEach
    void stop() {
        channels.forEach(ManagedChannel::shutdownNow);
        closers.close();
    }

    @Test
    void aNodeJoinsInStepsAndLoadsAheadAlsoBesideOneWithoutOffers() {
        Node first = start(0, true, LONG);
        awaitFull(1, caller.ring());
        Node mute = start(1, false, Duration.ZERO);
        awaitFull(2, caller.ring(), first.ring);
        useAll();
        long before = first.loads() + mute.loads();

        Node joining = start(2, true, Duration.ofSeconds(3));
        await(() -> percents.size() > 2);
        awaitFull(3, caller.ring());

        assertTrue(percents.size() > 20, percents::toString);
        assertTrue(joining.loads() > 0, "loaded before any call");
        useAll();
        assertEquals(owned(joining), joining.loads());
        assertEquals(before, first.loads() + mute.loads());
    }

    @Test
    void nodesThatStartTogetherAreFullAtOnceAndOneThatStopsHasItsAccountsLoadedFirst() {
        List<Node> all = List.of(start(0, true, LONG), start(1, true, LONG), start(2, true, LONG));
        awaitFull(3, caller.ring(), all.getFirst().ring);
        useAll();
        long moving = owned(all.getFirst());

        all.getFirst().parts.close();

        assertEquals(ACCOUNTS.size() + moving, all.stream().mapToLong(Node::loads).sum());
        awaitFull(2, caller.ring());
        assertTrue(percents.stream().anyMatch(it -> it % 100 != 0), percents::toString);
        useAll();
        assertEquals(ACCOUNTS.size() + moving, all.stream().mapToLong(Node::loads).sum());
    }

    @Test
    void aJoiningNodeServesEverythingWhenTheOnlyOtherIsKilled() {
        Node first = start(0, false, Duration.ZERO);
        Node joining = start(1, true, LONG);
        await(() -> caller.ring().ready().size() == 2);

        first.server.shutdownNow();

        await(() -> caller.ring().ready().size() == 1);
        useAll();
        assertEquals(ACCOUNTS.size(), joining.loads());
        assertTrue(caller.ring().losses() > 0);
    }

    /** Such a front end watches an account at the joining node before the account moves there. */
    @Test
    void announcesChangesToWhereAFrontEndWithoutWeightsWatches() {
        Node first = start(0, true, LONG);
        awaitFull(1, caller.ring());
        var _ = start(1, false, Duration.ZERO);
        awaitFull(2, caller.ring(), first.ring);
        Node joining = start(2, true, Duration.ofHours(1));
        await(() -> caller.ring().ready().size() == 3 && first.ring.ready().size() == 3);
        Routes plain = caller.ring().routes().with(joining.name, Weight.FULL);
        AccountId account =
                ACCOUNTS.stream()
                        .filter(it -> plain.nodeOf(it).equals(Optional.of(joining.name)))
                        .filter(it -> first.ring.nodeOf(it).equals(Optional.of(first.name)))
                        .findFirst()
                        .orElseThrow();

        Calls.within(LONG, MailboxesGrpc.newBlockingStub(caller.of(account)))
                .create(
                        CreateRequest.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .setOpId(IdCodec.encode(new OpId(UUID.randomUUID())))
                                .setName("new")
                                .build());

        String announce = ChangesGrpc.getAnnounceMethod().getFullMethodName();
        await(() -> joining.meters.find("rpc_seconds").tag("method", announce).timer() != null);
    }

    @Test
    void knowsWhetherANodeOfTheTargetIsMissing() {
        var peers = new PeerNodes(caller, _ -> false, Runnable::run);
        assertFalse(peers.areAllReady());
        List<Node> all =
                List.of(
                        start(0, false, Duration.ZERO),
                        start(1, false, Duration.ZERO),
                        start(2, false, Duration.ZERO));
        await(peers::areAllReady);

        all.getFirst().server.shutdownNow();
        await(() -> caller.ring().ready().size() == 2);

        assertFalse(peers.areAllReady());
    }

    @Test
    void aNodeThatStopsAloneServesUntilItHasASuccessor() throws InterruptedException {
        successorTime = LONG;
        Node first = start(0, true, LONG);
        awaitFull(1, caller.ring(), first.ring);
        Thread stopping = Thread.startVirtualThread(first.parts::close);
        await(() -> caller.ring().routes().weights().values().stream().anyMatch(Weight::isLeaving));
        useAll();

        Node second = start(1, true, Duration.ZERO);
        await(() -> first.ring.ready().size() == 2);
        stopping.join();

        awaitFull(1, caller.ring());
        assertTrue(second.loads() > 0, "loaded before any call");
    }

    @Test
    void refusesANegativeTime() {
        var times = new HandoverSettings(Duration.ofSeconds(-1), LONG, LONG);
        String text = assertThrows(ConfigurationException.class, times::checked).getMessage();
        assertEquals("culver.mailbox.join-time is PT-1S: give 0s to 1h", text);
    }

    private Nodes connect() {
        var builder =
                GrpcServers.networkChannel(
                        String.join(",", names), InsecureChannelCredentials.create());
        Ring ring = Nodes.weightedRing(builder);
        ManagedChannel channel = builder.build();
        channels.add(channel);
        var _ = channel.getState(true);
        return Nodes.of(channel, ring);
    }

    private Node start(int index, boolean makesOffers, Duration joinTime) {
        String name = names.get(index);
        Nodes nodes = connect();
        int running = caller.ring().ready().size();
        await(() -> nodes.ring().ready().size() >= running);
        var meters = new SimpleMeterRegistry();
        var peers = new PeerNodes(nodes, name::equals, Thread::startVirtualThread);
        Closers parts = closers.add(new Closers());
        ManagedChannel search = InProcessChannelBuilder.forName("no search").build();
        channels.add(search);
        var service =
                new MailboxService(
                        new MailboxServiceConfig(
                                AccountsConfig.of(AccountsConfig.HASHING_THREADS),
                                MailboxServiceConfig.heapShare(25),
                                LONG,
                                0,
                                0,
                                QuotaLimits.NONE,
                                Duration.ofDays(1),
                                false),
                        store,
                        Optional.empty(),
                        new SearchServiceClient(Nodes.one(search)),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                peers,
                                Clock.systemUTC(),
                                new SecureRandom(),
                                meters,
                                TracerProvider.noop().get("test")));
        parts.add(service);
        var times =
                new HandoverSettings(joinTime, LONG, index == 0 ? successorTime : Duration.ZERO);
        var membership =
                new Membership(
                        times,
                        service.accountsInUse(),
                        nodes,
                        peers,
                        new Roster("", Clock.systemUTC()),
                        new SameStore(nodes, store.layout().get(), store.marks().succession()),
                        meters);
        InetSocketAddress address = Addresses.parse("node", name);
        var services =
                membership.beside(service.services()).stream()
                        .map(it ->
                                makesOffers
                                        ? it
                                        : ServerInterceptors.intercept(it, new WithoutOffers()))
                        .toList();
        Server server = GrpcServers.network(address, services, service.threads());
        parts.add(GrpcServers.closing(server, service::leave, membership::end));

        parts.add(membership.join());
        return new Node(name, meters, nodes.ring(), server, parts);
    }

    private long owned(Node node) {
        return ACCOUNTS.stream()
                .filter(it -> caller.ring().nodeOf(it).equals(Optional.of(node.name)))
                .count();
    }

    private void useAll() {
        var calls =
                new Calls(
                        () -> new OpId(UUID.randomUUID()),
                        new Backoff(Waits::pause, new Random(1), () -> {}));
        for (AccountId account : ACCOUNTS) {
            var request = ListRequest.newBuilder().setAccountId(IdCodec.encode(account)).build();
            var stub = Calls.within(LONG, MailboxesGrpc.newBlockingStub(caller.of(account)));
            calls.read(() -> stub.list(request));
        }
    }

    private void awaitFull(int count, Ring... rings) {
        for (Ring ring : rings) {
            await(() -> {
                var weights = ring.routes().weights().values();
                return weights.size() == count && weights.stream().allMatch(Weight.FULL::equals);
            });
        }
    }

    private void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < end, () -> "still " + caller.ring().routes().weights());
            channels.forEach(ManagedChannel::resetConnectBackoff);
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }
}
