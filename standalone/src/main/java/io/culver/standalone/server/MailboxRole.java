package io.culver.standalone.server;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.history.Countries;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.Registry;
import io.culver.lmtp.relay.SmtpSubmission;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.grpc.PeerNodes;
import io.culver.mailbox.grpc.SameStore;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.handover.Roster;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Store;
import io.culver.model.QuotaLimits;
import io.culver.model.Release;
import io.culver.model.SickNeighbour;
import io.culver.model.email.SubmissionRelay;
import io.culver.node.MailboxNode;
import io.culver.node.NodeSettings;
import io.culver.node.admin.account.RetentionRange;
import io.culver.node.admin.cluster.HealthCheck;
import io.culver.node.admin.encryption.EncryptionStart;
import io.culver.node.admin.keys.KeyFile;
import io.culver.node.admin.keys.KeyRecord;
import io.culver.node.admin.sieve.RelaySetting;
import io.culver.node.feature.bucket.access.ObjectsConfig;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.Surroundings;
import io.culver.proto.routing.NamedNodes;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.ProbeService;
import io.culver.proto.routing.Ring;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.AdministrationFiles;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.HandoverSettings;
import io.culver.standalone.config.MailboxSettings;
import io.culver.standalone.config.Settings;
import io.culver.standalone.config.StoreKind;
import io.grpc.Channel;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Starts the mailbox service, and the port for the commands of operators. */
final class MailboxRole {
    private final ProcessParts process;
    private final Settings settings;
    private final Closers closers;
    private final Tracing tracing;
    private Optional<Administration> administration = Optional.empty();

    MailboxRole(ProcessParts process) {
        this.process = process;
        this.settings = process.settings();
        this.closers = process.closers();
        this.tracing = process.tracing();
    }

    Optional<MailboxNode> node() {
        return administration.map(Administration::node);
    }

    /** Starts a node that other processes call. */
    void startNode() throws IOException {
        ServiceTrust trust = process.trust(ProcessRole.MAILBOX);
        MailboxSettings mailbox = settings.mailbox();
        InetSocketAddress address =
                Addresses.of("culver.mailbox", mailbox.address(), mailbox.port());
        ServerCredentials credentials = trust.server("culver.mailbox.address", address);
        var services = new ServiceNodes(process, trust);
        NamedNodes search = SearchServiceClient.named(services.search(), process.clock());
        HandoverSettings times = settings.handover();
        // Created before the channel, so closed after it: the channel reports its nodes to the end.
        Executor peerThreads = process.threads();
        Nodes nodes = services.mailbox();
        requireNoneTooOld(nodes.ring());
        var peers = new PeerNodes(nodes, it -> Addresses.isHere(it, address), peerThreads);
        var roster = new Roster(process.introduction().instance(), process.clock());
        var probes = new ProbeService(process.clock());
        probes.reportUpgrade(process.networks()::isFinalized);
        probes.reportPlain(settings.encryption().masterKeys().isEmpty());
        Sensors sensors = sensors(roster, probes);
        Function<Supplier<Channel>, Surroundings> around =
                own ->
                        new Surroundings(
                                process.data(), own, search.nodes(), Optional.of(nodes), sensors);
        var started =
                new Administration(
                        process,
                        own -> open(new SearchServiceClient(search), peers, around.apply(own)));
        MailboxNode node = started.node();
        new SitePort(process).listen(node);
        SameStore store = sameStore(nodes, node.core().mail().store());
        var membership =
                new Membership(
                        times,
                        node.core().accountsInUse(),
                        nodes,
                        peers,
                        roster,
                        store,
                        process.meters());

        process.warmUp();
        closers.add(StoreGuard.start(store));
        Executor threads = node.core().threads();
        var served =
                GrpcServers.withProbes(
                        membership.beside(tracing.serving(node.services())), probes, threads);
        Server server = GrpcServers.network(address, credentials, trust.guarding(served), threads);
        closers.add(GrpcServers.closing(server, node::leave, membership::end, probes::close));
        closers.add(membership.join());
        membership.watch(node.core().mail().store().layout(), probes);
        process.listens("mailbox", address);
        start(started, membership::readiness);
    }

    private Sensors sensors(Roster roster, ProbeService probes) {
        return new Sensors(
                Optional.of(roster),
                Optional.of(probes),
                ExpectedProcesses.in(settings.management().expectedProcesses()),
                process.slowCalls()::servers,
                process.networks());
    }

    private static SameStore sameStore(Nodes nodes, Store store) {
        return new SameStore(nodes, store.layout().get(), store.marks().succession());
    }

    /** To be called before the store is opened, which may change its schema. */
    private static void requireNoneTooOld(Ring ring) {
        List<String> nodes = ring.tooOld();
        if (!nodes.isEmpty()) {
            throw new ConfigurationException(Ring.describeTooOld(nodes.getFirst()));
        }
    }

    /** Starts a service that only this process calls. */
    void startInProcess(LocalService local, Nodes search) throws IOException {
        var started =
                new Administration(
                        process,
                        own ->
                                open(
                                        new SearchServiceClient(search),
                                        Peers.NONE,
                                        alone(own, search)));
        MailboxNode node = started.node();
        new SitePort(process).listen(node);
        local.start(
                tracing.serving(node.services()),
                EnumSet.complementOf(EnumSet.of(MethodType.BIDI_STREAMING)),
                node.core().threads());
        start(started, Optional::empty);
    }

    private Surroundings alone(Supplier<Channel> own, Nodes search) {
        return new Surroundings(
                process.data(),
                own,
                search,
                Optional.empty(),
                Sensors.ofOneProcess(this::sickNeighbours, process.networks()));
    }

    /** The first verdict tries the sandbox, so that the server's start need not wait for that. */
    private List<SickNeighbour> sickNeighbours() {
        var sandbox = new SandboxReport(settings.search());
        sandbox.prepare();
        List<SickNeighbour> sick = new ArrayList<>(process.slowCalls().servers());
        sick.addAll(sandbox.faults());
        return sick;
    }

    private MailboxNode open(SearchServiceClient search, Peers peers, Surroundings surroundings) {
        Optional<ObjectsConfig> objects = Buckets.open(settings.objects(), process.clock());
        objects.ifPresent(it -> it.buckets().forEach(closers::add));
        MailboxServiceConfig config = config();
        NodeSettings ofTopics = ofTopics();
        Store store =
                closers.add(
                        Stores.open(
                                settings,
                                process.networks(),
                                process.clock(),
                                tracing.telemetry(),
                                process.meters()));

        Registry registry = store.accounts().registry();
        KeyRecord.watch(registry, KeyFile.CREDENTIALS, config.accounts().credentialKeys());
        objects.ifPresent(it -> KeyRecord.watch(registry, KeyFile.OBJECTS, it.keys()));
        IdentitySources identities = Identities.of(settings, process.clock(), closers);
        Supplier<MailboxNode> node =
                () -> {
                    StoreGuard.requireCurrent(store.marks().succession());
                    checkKeys(store, config, objects);
                    // Only a start that will serve may end the rollback to older releases.
                    store.marks().raiseTo(Release.OLDEST_NEIGHBOUR);
                    process.networks().learn(!store.marks().release().isBefore(Release.V0_8));
                    MailboxNode opened =
                            MailboxNode.open(
                                    config,
                                    ofTopics,
                                    store,
                                    objects,
                                    search,
                                    identities,
                                    NodeEnvironment.of(
                                            peers,
                                            process.clock(),
                                            process.random(),
                                            process.meters(),
                                            tracing.tracer()),
                                    surroundings);
                    opened.core().skipAfterGaps();
                    opened.takeOver()
                            .readFrom(
                                    new RelatedStores(
                                            settings, store.marks().succession(), process.clock()));
                    return opened;
                };
        // A failure of the local disk does not pass by itself.
        return StoreKind.parse(settings.server().store()) == StoreKind.CASSANDRA
                ? StoreWait.read(process.meters(), node)
                : node.get();
    }

    private void checkKeys(
            Store store, MailboxServiceConfig config, Optional<ObjectsConfig> objects) {
        // "serve --check" has a store in memory, which knows no keys of the real one.
        if (StoreKind.parse(settings.server().store()) != StoreKind.MEMORY) {
            Registry registry = store.accounts().registry();
            KeyRecord.requireUsable(
                    registry, KeyFile.CREDENTIALS, config.accounts().credentialKeys());
            objects.ifPresent(it -> KeyRecord.requireUsable(registry, KeyFile.OBJECTS, it.keys()));
        }
        EncryptionStart.run(
                store,
                settings.encryption().allowsPlain(),
                process.clock().instant(),
                new SecureRandom());
    }

    private Optional<SubmissionRelay> submissionRelay() {
        return LmtpConfigs.relay(settings.lmtp(), process.networks())
                .map(it -> new SmtpSubmission(it, process.slowCalls()));
    }

    private NodeSettings ofTopics() {
        return new NodeSettings(
                settings.expiry().periods(),
                SpamFilters.open(settings.spam(), process.networks()),
                settings.http().outsideAddresses(),
                settings.throttle().limits(),
                ImapConfigs.networks(
                        "culver.limits.trusted-networks", settings.limits().trustedNetworks()),
                settings.accounts().passwordRules(),
                settings.filters().language(),
                new RelaySetting(
                        submissionRelay(),
                        settings.jmap().checkedRecipients(),
                        settings.filters().checkedAddresses()),
                new SitePort(process).config(),
                settings.console().config(settings.setup().servers()),
                settings.console().notices(),
                new RetentionRange(
                        settings.http().shortestRetention(), settings.http().longestRetention()),
                settings.jmap().checkedPushContact(settings.console().address()),
                settings.holds().fourEyes(),
                settings.encryption().allowsPlain());
    }

    private MailboxServiceConfig config() {
        MailboxSettings mailbox = settings.mailbox();
        QuotaLimits quota = settings.quota().limits();

        try {
            var accounts =
                    new AccountsConfig(
                            settings.accounts().hashingThreads(),
                            AccountsConfig.HASH_MEMORY,
                            settings.accounts().passwordsRemembered(),
                            settings.accounts().checkedDomain(),
                            LoginConfigs.usesScram(settings.login()),
                            countries(mailbox.countryDatabase()),
                            KeyFiles.read(KeyFile.CREDENTIALS, mailbox.credentialKeys()));
            return new MailboxServiceConfig(
                    accounts,
                    MailboxServiceConfig.heapShare(mailbox.accountHeapPercent()),
                    mailbox.retention(),
                    mailbox.sweptAccountsPerSecond(),
                    mailbox.scannedMessages(),
                    quota,
                    mailbox.indexPurge(),
                    mailbox.attachmentKeyword());
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException("culver.mailbox: " + wrong.getMessage(), wrong);
        }
    }

    private static Countries countries(String file) {
        try {
            return file.isEmpty() ? Countries.NONE : Countries.read(Path.of(file));
        } catch (IOException e) {
            throw new ConfigurationException(
                    "culver.mailbox.country-database: cannot read %s (%s)"
                            .formatted(file, e.getMessage()),
                    e);
        }
    }

    private void start(Administration started, Supplier<Optional<Boolean>> inCluster)
            throws IOException {
        var files = new AdministrationFiles(process.data());
        InetSocketAddress address =
                Addresses.of(
                        "culver.administration", "127.0.0.1", settings.administration().port());
        files.writeKeysPath(settings.encryption().masterKeys());
        started.listen(address, files);
        HealthCheck health = started.node().health();
        process.management().decide(Management.STORE, () -> health.isReady(inCluster.get()));
        MailboxService core = started.node().core();
        core.node().rounds().start(StoreGuard.round(core.mail().store().marks().succession()));
        started.node().start();
        administration = Optional.of(started);
    }

    /** A client for the operator's calls; empty before the service has started. */
    Optional<AdministrationClient> administration() {
        return administration.map(Administration::client);
    }
}
