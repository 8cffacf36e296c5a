package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.SweepShare;
import io.culver.model.AccountId;
import io.culver.storage.codec.MasterKeys;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each slice has one node, also beside nodes that take none. */
class PeerSweepersTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 2));

    private final Map<String, Channel> nodes = new HashMap<>();
    private final List<Runnable> stops = new ArrayList<>();
    private int calls;

    /** The account is routed to node b. */
    private final PeerSweepers sweepers = new PeerSweepers(this::call, _ -> Optional.of("b"));

    private Channel call(String node) {
        calls++;
        return Objects.requireNonNull(nodes.get(node));
    }

    private Server start(String node, BindableService... services) throws IOException {
        String name = UUID.randomUUID().toString();
        var builder = InProcessServerBuilder.forName(name).directExecutor();
        Stream.of(services).forEach(builder::addService);
        Server server = builder.build().start();
        ManagedChannel channel = InProcessChannelBuilder.forName(name).directExecutor().build();
        nodes.put(node, channel);
        stops.add(channel::shutdownNow);
        stops.add(server::shutdownNow);
        return server;
    }

    @AfterEach
    void stop() {
        stops.forEach(Runnable::run);
    }

    private SweepShare share(String node) {
        return sweepers.share(nodes.keySet(), Set.of(node));
    }

    private List<DirectorySlice> slices(String node) {
        return DirectorySlice.ALL.stream().filter(share(node).slices()).toList();
    }

    private void assertDividedBetween(String... some) {
        List<DirectorySlice> all = new ArrayList<>();
        for (String node : some) {
            assertEquals(1024.0 / some.length, slices(node).size(), 64);
            all.addAll(slices(node));
        }
        assertEquals(1024, all.size());
        assertEquals(1024, Set.copyOf(all).size());
    }

    @Test
    void dividesTheSlicesAndAsksEachNodeOnce() throws IOException {
        for (String node : List.of("a", "b", "c", "d")) {
            start(
                    node,
                    new SweepingGrpcService(
                            _ -> false, (_, _) -> {}, true, false, MasterKeys.NONE));
        }
        assertDividedBetween("a", "b", "c", "d");
        assertFalse(share("a").leftOut().test(ACCOUNT));
        assertEquals(4, calls);

        nodes.remove("d");
        assertDividedBetween("a", "b", "c");
    }

    @Test
    void aNodeWithoutRoundsGetsNoSlices() throws IOException {
        start("a", new SweepingGrpcService(_ -> false, (_, _) -> {}, true, false, MasterKeys.NONE));
        start(
                "b",
                new SweepingGrpcService(_ -> false, (_, _) -> {}, false, false, MasterKeys.NONE));
        assertDividedBetween("a");
    }

    @Test
    void aNodeThatDoesNotAnswerKeepsItsSlicesAndIsAskedAgain() throws IOException {
        start("a", new SweepingGrpcService(_ -> false, (_, _) -> {}, true, false, MasterKeys.NONE));
        start("b").shutdownNow();
        assertDividedBetween("a", "b");

        start(
                "b",
                new SweepingGrpcService(_ -> false, (_, _) -> {}, false, false, MasterKeys.NONE));
        assertDividedBetween("a");
    }

    @Test
    void namesANodeThatIsNotKnownToReadFromTheBucket() throws IOException {
        start("a", new SweepingGrpcService(_ -> false, (_, _) -> {}, true, true, MasterKeys.NONE));
        start("b", new SweepingGrpcService(_ -> false, (_, _) -> {}, true, true, MasterKeys.NONE));
        assertEquals(Optional.empty(), withoutBucket(nodes.keySet()));
        start(
                "unconfigured",
                new SweepingGrpcService(_ -> false, (_, _) -> {}, true, false, MasterKeys.NONE));
        start("earlier");
        start("silent").shutdownNow();
        for (String node : List.of("unconfigured", "earlier", "silent")) {
            assertEquals(Optional.of(node), withoutBucket(Set.of("a", "b", node)));
        }
    }

    @Test
    void aNodeSweepsAloneWhileNoneIsReady() {
        assertDividedBetween("a");
    }

    private Optional<String> withoutBucket(Set<String> ready) {
        return sweepers.others(ready, Set.of("a")).stream()
                .filter(it -> !it.readsBucket())
                .map(Peers.Node::name)
                .findFirst();
    }
}
