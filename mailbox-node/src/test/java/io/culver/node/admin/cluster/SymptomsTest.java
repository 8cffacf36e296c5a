package io.culver.node.admin.cluster;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.SickNeighbour;
import io.culver.model.SickNeighbour.Kind;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.Surroundings;
import io.culver.proto.routing.Introduction;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.ProbeService;
import io.culver.proto.routing.Ring;
import io.culver.runtime.probe.Latency;
import io.culver.storage.WriteCondition;
import io.culver.testkit.ManualClock;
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
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The verdict of a node whose rings have one mailbox node and one search node, which answer probes
 * as a test wants.
 */
@Tag("slow")
class SymptomsTest {
    private final ManualClock clock = new ManualClock();
    private final ProbeService mailbox = new ProbeService(clock);
    private final InProcessNames names = new InProcessNames();
    private final List<SickNeighbour> slowForCallers = new CopyOnWriteArrayList<>();
    private final List<Runnable> stops = new ArrayList<>();
    private final List<String> slowBuckets = new ArrayList<>();
    private final List<SickNeighbour> ofSearchNode = new CopyOnWriteArrayList<>();
    private final List<SickNeighbour> slowServers = new CopyOnWriteArrayList<>();
    private final String searchName = "search-" + UUID.randomUUID();
    private final String mailboxName = "mailbox-" + UUID.randomUUID();

    /**
     * Resolves a target to the in-process server of that name, as {@code forName} allows no ring.
     */
    private static final class InProcessNames extends NameResolverProvider {
        private final String scheme = "test-" + UUID.randomUUID();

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
        public NameResolver newNameResolver(URI target, NameResolver.Args args) {
            var address =
                    new EquivalentAddressGroup(
                            new InProcessSocketAddress(target.getPath().substring(1)));
            return new NameResolver() {
                @Override
                public String getServiceAuthority() {
                    return "localhost";
                }

                @Override
                public void start(Listener2 listener) {
                    listener.onResult(
                            ResolutionResult.newBuilder()
                                    .setAddressesOrError(StatusOr.fromValue(List.of(address)))
                                    .build());
                }

                @Override
                public void shutdown() {}
            };
        }
    }

    @BeforeEach
    void register() {
        NameResolverRegistry.getDefaultRegistry().register(names);
    }

    @AfterEach
    void stop() {
        stops.forEach(Runnable::run);
        NameResolverRegistry.getDefaultRegistry().deregister(names);
    }

    private InstantSource ahead(Duration offset) {
        return () -> clock.instant().plus(offset);
    }

    private void serve(String name, ProbeService probes) throws IOException {
        Server server =
                InProcessServerBuilder.forName(name)
                        .addService(probes.definition(Runnable::run))
                        .build()
                        .start();
        stops.add(server::shutdownNow);
    }

    private Nodes connect(String name, String role, InstantSource own) {
        var builder = InProcessChannelBuilder.forTarget(names.getDefaultScheme() + ":///" + name);
        Ring ring = Nodes.ring(builder);
        ring.introduce(new Introduction(role, "host-1", role));
        ring.report(() -> List.copyOf(slowForCallers));
        ring.probeWith(own);
        ManagedChannel channel = builder.build();
        stops.add(channel::shutdownNow);
        var _ = channel.getState(true);
        return Nodes.of(channel, ring);
    }

    private HealthCheck start(Duration searchAhead, boolean isStandby) throws IOException {
        serve(mailboxName, mailbox);
        var search = new ProbeService(ahead(searchAhead));
        search.report(() -> ofSearchNode);
        serve(searchName, search);
        var process =
                new Surroundings(
                        Path.of(""),
                        () -> fail("no call is made"),
                        connect(searchName, "mailbox", clock),
                        Optional.of(connect(mailboxName, "mailbox", clock)),
                        new Sensors(
                                Optional.empty(),
                                Optional.of(mailbox),
                                Map::of,
                                List::of,
                                PrivateNetworks.loopback()));
        var symptoms =
                new Symptoms(
                        process,
                        MemoryStore.open().layout(),
                        () -> slowBuckets,
                        () -> false,
                        () -> slowServers,
                        List::of);
        return new HealthCheck(
                symptoms,
                DiskSymptoms.of(() -> WriteCondition.SOUND, new SimpleMeterRegistry()),
                new StoreWatch(() -> true, Runnable::run, clock),
                () -> false,
                () -> isStandby,
                clock);
    }

    private static void awaitLines(HealthCheck check, String... lines) {
        eventually(() ->
                check.now().symptoms().stream().map(Symptom::line).toList().equals(List.of(lines)));
        assertEquals("DEGRADED: users are served, but a part is slow or wrong", check.now().line());
    }

    @Test
    void namesEachClockThatIsWrong() throws IOException {
        HealthCheck check = start(Duration.ofSeconds(25), false);
        var _ = connect(mailboxName, "lmtp", ahead(Duration.ofMinutes(-10)));
        var _ = connect(mailboxName, "frontend-imap", ahead(Duration.ofSeconds(15)));
        awaitLines(
                check,
                "search node " + searchName + ": its clock is 25.0 s ahead",
                "lmtp host-1: its clock is 600.0 s behind");
    }

    @Test
    void namesTheMailboxNodeIfAllOtherClocksAgree() throws IOException {
        HealthCheck check = start(Duration.ofSeconds(-25), false);
        var _ = connect(mailboxName, "lmtp", ahead(Duration.ofSeconds(-25)));
        awaitLines(check, "mailbox node " + mailboxName + ": its clock is 25.0 s ahead");
    }

    @Test
    void namesASlowStoreAndWhatAnyNodeHasFoundSick() throws IOException {
        HealthCheck check = start(Duration.ZERO, false);
        mailbox.tick(Optional.of(new Latency(Duration.ofMillis(1500), 0)));
        slowBuckets.add("mail");
        mailbox.report(List.of(SickNeighbour.of(Kind.FAILING_LDAP)));
        awaitLines(
                check,
                "mailbox node " + mailboxName + ": slow, needs 1.5 s to the store",
                "bucket mail: slow; passed over",
                "ldap: has failed in the last minute");
    }

    @Test
    void namesASearchNodeThatCannotConfineItsWorkers() throws IOException {
        HealthCheck check = start(Duration.ZERO, false);
        ofSearchNode.add(new SickNeighbour(Kind.NO_SANDBOX, "Landlock"));
        awaitLines(
                check,
                "search node %s: its workers read documents unconfined, as Landlock is unavailable"
                        .formatted(searchName));
    }

    @Test
    void aStandbyDoesNotSayThatUsersAreServed() throws IOException {
        assertEquals(
                "OK: this site is not the primary, and serves no users; nothing is missing",
                start(Duration.ZERO, true).now().line());
    }

    @Test
    void namesTheOutsideServersThatThisNodeOrACallerFindsSlow() throws IOException {
        HealthCheck check = start(Duration.ZERO, false);
        slowServers.addAll(
                List.of(
                        SickNeighbour.of(Kind.SLOW_LDAP),
                        new SickNeighbour(Kind.SLOW_WEBHOOK, "crm")));
        slowForCallers.add(SickNeighbour.of(Kind.SLOW_RELAY));
        awaitLines(check, "ldap: slow", "relay: slow", "webhook crm: slow");
    }
}
