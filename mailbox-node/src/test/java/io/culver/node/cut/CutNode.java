package io.culver.node.cut;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.culver.accounts.AccountsConfig;
import io.culver.file.PrivateFiles;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.NodeThreads;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.owner.Pause;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.peer.SweepShare;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.round.Rounds;
import io.culver.mailbox.search.TextSearch;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.ModSeq;
import io.culver.model.Network;
import io.culver.model.QuotaLimits;
import io.culver.model.SearchCriteria;
import io.culver.model.Secret;
import io.culver.model.email.SubmissionRelay;
import io.culver.model.login.ThrottleLimits;
import io.culver.node.MailboxNode;
import io.culver.node.NodeSettings;
import io.culver.node.admin.sieve.RelaySetting;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.feature.standby.grpc.RemotePrimary;
import io.culver.node.feature.standby.link.Invitation;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.SiteConfig;
import io.culver.node.feature.standby.link.SiteNetwork;
import io.culver.node.frame.access.ConsoleConfig;
import io.culver.node.frame.api.OutsideAddresses;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.Surroundings;
import io.culver.proto.log.LogFacts;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.WritePermit;
import io.culver.runtime.schedule.Scheduler;
import io.culver.runtime.schedule.Workload;
import io.culver.storage.codec.SealingKeys;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A mailbox node of a cluster. Its rounds run when the test says so, and its operations wait by the
 * test's clock.
 */
final class CutNode implements AutoCloseable {
    private static final AdministrationToken TOKEN = AdministrationToken.of(Secret.of("token"));
    private static final MailboxServiceConfig CONFIG =
            new MailboxServiceConfig(
                    withKey(AccountsConfig.of(1).withCheapHashes()),
                    DataSize.ofMebibytes(64),
                    MailboxServiceConfig.RETENTION,
                    0,
                    0,
                    QuotaLimits.NONE,
                    Duration.ofDays(1),
                    false);

    final MailboxNode node;
    final MailboxService core;

    /** With the operator's token. */
    final Channel channel;

    private final World world;
    private final AtomicInteger running = new AtomicInteger();
    private final List<Runnable> closers = new CopyOnWriteArrayList<>();
    private Optional<Channel> forFrontEnds = Optional.empty();

    /** Other nodes exist. */
    private record Others(World world, boolean skipsEmpty) implements Peers {
        @Override
        public boolean belongsElsewhere(AccountId account) {
            return false;
        }

        @Override
        public void announce(AccountId account, ModSeq seq) {}

        @Override
        public boolean sweep(AccountId account) {
            return false;
        }

        @Override
        public void onMove(Runnable listener) {}

        @Override
        public SweepShare sweepShare() {
            return skipsEmpty
                    ? new SweepShare(world.usedSlices::contains, _ -> false)
                    : SweepShare.ALL;
        }
    }

    private static final class EmptyIndex implements TextSearch {
        @Override
        public TextSearch.Answer query(
                AccountId account,
                List<SearchCriteria> criteria,
                ModSeq minSeq,
                Duration patience,
                Supplier<Optional<TextSearch.Answer>> scan) {
            return new TextSearch.Answer(List.of(), minSeq);
        }

        @Override
        public void advance(AccountId account, ModSeq seq) {}
    }

    private record Wire(Supplier<CutNode> otherSite) implements SiteNetwork {
        @Override
        public boolean hasPort() {
            return true;
        }

        @Override
        public SiteNetwork.PortKey newKey() {
            String random = Invitation.newPart(new SecureRandom());
            return new SiteNetwork.PortKey(random, Secret.of(random), random);
        }

        @Override
        public Primary connect(SiteNetwork.Link link) {
            return new RemotePrimary(otherSite.get()::sitePort, link);
        }
    }

    CutNode(
            World world,
            Store store,
            Path data,
            Optional<ObjectsConfig> objects,
            Supplier<CutNode> otherSite) {
        this.world = world;
        assertDoesNotThrow(() -> PrivateFiles.createDirectories(data));
        String name = UUID.randomUUID().toString();
        Channel own = ClientInterceptors.intercept(connect(name), TOKEN.toClientInterceptor());
        channel = own;
        var meters = new SimpleMeterRegistry();
        var environment =
                new NodeEnvironment(
                        new Others(world, false),
                        new NodeThreads(this::counted, this::realTime),
                        new Workload(Scheduler.OF_THIS_PROCESS),
                        world.clock,
                        new SecureRandom(),
                        meters,
                        TracerProvider.noop().get(""));
        node =
                MailboxNode.open(
                        CONFIG,
                        settings(new Wire(otherSite)),
                        store,
                        objects,
                        new EmptyIndex(),
                        world.identities,
                        environment,
                        new Surroundings(
                                data, () -> own, Nodes.one(own), Optional.empty(), Sensors.NONE));
        core = node.core();
        serve(name, node.administrationServices(TOKEN));
    }

    private static NodeSettings settings(SiteNetwork network) {
        NodeSettings usual = NodeSettings.STANDARD;
        SubmissionRelay relay = (_, _, _, _) -> {};
        return new NodeSettings(
                usual.standardExpiry(),
                usual.spamFilter(),
                new OutsideAddresses(List.of(Network.parse("127.0.0.0/8"))),
                new ThrottleLimits(Duration.ofMillis(1), Duration.ofMillis(2), 1, 20),
                usual.trustedNetworks(),
                usual.passwordRules(),
                usual.sieve(),
                new RelaySetting(Optional.of(relay), 100, 100),
                new SiteConfig(
                        network,
                        usual.site().pause(),
                        usual.site().history(),
                        DataSize.ofMebibytes(10_000)),
                new ConsoleConfig(
                        Optional.of(URI.create("http://127.0.0.1")),
                        false,
                        Optional.empty(),
                        Optional.empty()),
                usual.notices(),
                usual.retentions(),
                usual.pushContact(),
                usual.fourEyes(),
                usual.allowsPlainStore());
    }

    private ManagedChannel connect(String name) {
        ManagedChannel it = InProcessChannelBuilder.forName(name).build();
        closers.add(it::shutdownNow);
        return it;
    }

    private void serve(String name, List<ServerServiceDefinition> services) {
        Server server =
                InProcessServerBuilder.forName(name)
                        .addServices(services)
                        .executor(core.threads())
                        .build();
        closers.add(assertDoesNotThrow(server::start)::shutdownNow);
    }

    private ManagedChannel port(List<ServerServiceDefinition> services) {
        String name = UUID.randomUUID().toString();
        serve(name, services);
        return connect(name);
    }

    synchronized Channel forFrontEnds() {
        if (forFrontEnds.isEmpty()) {
            forFrontEnds = Optional.of(port(node.services()));
        }
        return forFrontEnds.get();
    }

    private ManagedChannel sitePort() {
        return port(List.of(node.sites().portService()));
    }

    private Thread counted(Runnable task) {
        running.incrementAndGet();
        return LogFacts.threads()
                .newThread(() -> {
                    try {
                        task.run();
                    } finally {
                        running.decrementAndGet();
                    }
                });
    }

    private Duration realTime(Duration time) {
        String thread = Thread.currentThread().getName();
        // A node that starts waits for the first check of its buckets.
        if (thread.startsWith("round-") && !(thread.equals("round-buckets") && time.isZero())) {
            throw new CancellationException("the test makes the passes");
        }
        if (isRetryingPush()) {
            throw new CancellationException("no push service runs");
        }
        if (time.isPositive()) {
            world.clock.advance(time);
        }
        if (time.isPositive() && !WritePermit.current().equals(WritePermit.NONE)) {
            WritePermit.NONE.run(world::ship);
        }
        return Duration.ZERO;
    }

    /** Waits until no call is being worked on, also none that its caller has left. */
    void awaitIdle() {
        eventually(() -> running.get() == 0);
    }

    /** One pass of each of these rounds. */
    void pass(Predicate<String> names) {
        core.accounts().periodicWork().stream()
                .filter(it -> names.test(it.name()))
                .forEach(it -> it.work().run());
        node.rounds().stream().filter(it -> names.test(it.name())).forEach(this::pass);
    }

    private void pass(Round round) {
        var isDone = new AtomicBoolean();
        Consumer<Pass> once =
                pass -> {
                    assertDoesNotThrow(() -> round.work().accept(pass), round.name());
                    isDone.set(true);
                };
        Pause pause =
                _ -> {
                    if (isDone.get()) {
                        throw new CancellationException();
                    }
                };
        new Rounds(Runnable::run, new Others(world, true), pause, core.node().meters())
                .run(Round.every(round.period(), round.name(), once));
    }

    @Override
    public void close() {
        node.stop();
        closers.forEach(Runnable::run);
        core.mail().owners().evictAll(); // saves their checkpoints

        node.close();
    }

    private static boolean isRetryingPush() {
        return StackWalker.getInstance()
                .walk(calls -> calls.anyMatch(it -> it.getClassName().endsWith(".PushThreads")));
    }

    /** An import that keeps UIDs needs one. */
    private static AccountsConfig withKey(AccountsConfig it) {
        return new AccountsConfig(
                it.hashingThreads(),
                it.hashMemory(),
                it.passwordsRemembered(),
                it.defaultDomain(),
                it.scram(),
                it.countries(),
                SealingKeys.parse(List.of("A".repeat(43)), new Random(1)));
    }
}
