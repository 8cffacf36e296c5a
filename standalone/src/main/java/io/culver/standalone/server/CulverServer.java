package io.culver.standalone.server;

import io.culver.file.PrivateFiles;
import io.culver.imap.ImapConfig;
import io.culver.imap.ImapFrontend;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.netty.Certificates;
import io.culver.lmtp.LmtpConfig;
import io.culver.lmtp.LmtpFrontend;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.grpc.PeerNodes;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.login.Countries;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.usecase.Peers;
import io.culver.model.DataSize;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.proto.routing.NamedNodes;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.Ring;
import io.culver.proto.trust.ProcessRole;
import io.culver.search.SearchConfig;
import io.culver.search.SearchService;
import io.culver.search.copy.CopySettings;
import io.culver.sieve.execution.Interpreter;
import io.culver.sieve.execution.SieveLanguage;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.AdministrationFiles;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.CopyKind;
import io.culver.standalone.config.HandoverSettings;
import io.culver.standalone.config.IndexingKind;
import io.culver.standalone.config.MailboxSettings;
import io.culver.standalone.config.NumberRange;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.SearchSettings;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.netty.SharedTransport;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the roles of one process in the order of their dependencies, and stops them in reverse.
 */
public final class CulverServer implements AutoCloseable {
    /** The longest time between two attempts to reach a lost node. */
    private static final Duration RECONNECTION = Duration.ofSeconds(5);

    /** Each open index takes file handles, of which a process has a limited number. */
    private static final int OPEN_INDEXES_MAX = 10_000;

    private static final Logger log = LoggerFactory.getLogger(CulverServer.class);

    private final Settings settings;
    private final Path data;

    /** The addresses where this process listens, by service. */
    private final Map<String, Object> listening = new LinkedHashMap<>();

    private final Closers closers = new Closers();
    private final SecureRandom random = new SecureRandom();
    private final Clock clock = Clock.systemUTC();
    private final MeterRegistry meters;
    private final Tracing tracing;
    private final Management management;
    private Optional<MissingNodes> missingNodes = Optional.empty();
    private Optional<Administration> administration = Optional.empty();
    private Optional<ImapFrontend> frontend = Optional.empty();
    private Optional<LmtpFrontend> lmtp = Optional.empty();
    private Optional<InetSocketAddress> scripts = Optional.empty();

    private CulverServer(Settings settings) {
        this.settings = settings;
        this.data = Path.of(settings.server().data());
        this.meters = settings.context().getBean(MeterRegistry.class);
        this.tracing = Tracing.of(settings.tracing(), settings.server().role(), closers);
        this.management = new Management(settings);
    }

    /**
     * Starts the role that the settings name.
     *
     * @throws ConfigurationException if a setting cannot be used; its text says what to do
     */
    public static CulverServer start(Settings settings) throws IOException {
        CulverServer server = new CulverServer(settings);
        try {
            server.start();
            return server;
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    private void start() throws IOException {
        createDataDirectory();
        EarlierFiles.close(data);
        management.start().ifPresent(it -> listening.put("management", it));
        switch (Role.parse(settings.server().role())) {
            case ALL -> startAll();
            case MAILBOX -> startMailbox(trust(ProcessRole.MAILBOX));
            case SEARCH -> startSearch(trust(ProcessRole.SEARCH));
            case FRONTEND_IMAP -> startFrontend(neededNodes(ProcessRole.FRONTEND_IMAP));
            case LMTP -> startLmtp(neededNodes(ProcessRole.LMTP));
        }
        management.decide(Management.SERVING, () -> true);
        missingNodes.ifPresent(MissingNodes::check);
        Gauge.builder("culver_version", () -> 1)
                .tags("version", version(), "role", settings.server().role())
                .register(meters);
        new DiskSpaceMetrics(data.toFile()).bindTo(meters);
    }

    private void createDataDirectory() throws IOException {
        try {
            PrivateFiles.createDirectories(data);
        } catch (FileSystemException refused) {
            throw new ConfigurationException(
                    "culver.data is " + data + ": this directory cannot be created", refused);
        }
    }

    private static String version() {
        String version = CulverServer.class.getPackage().getImplementationVersion();
        return version == null ? "unknown" : version;
    }

    /** Logs what this process is, and where it listens. */
    public void logStart() {
        Role role = Role.parse(settings.server().role());
        var line =
                log.atInfo().addKeyValue("version", version()).addKeyValue("role", role.toString());
        if (role == Role.ALL || role == Role.MAILBOX) {
            line = line.addKeyValue("store", settings.server().store());
        }
        line = line.addKeyValue("data", data.toAbsolutePath());
        for (var service : listening.entrySet()) {
            line = line.addKeyValue(service.getKey(), service.getValue());
        }
        line.log("Culver has started");
    }

    /** A front end waits until it reaches a mailbox node; other roles return at once. */
    public void awaitMailboxNode() throws InterruptedException {
        if (missingNodes.isPresent()) {
            missingNodes.get().awaitFirst();
        }
    }

    private ServiceTrust trust(ProcessRole role) {
        return ServiceTrust.of(settings.services(), role, clock, meters, closers);
    }

    /**
     * Runs before the node accepts calls; other nodes of its role serve in the meantime. A process
     * with all roles skips this: it is alone, so its users would only wait longer.
     */
    private void warmUp() {
        if (settings.server().warmUp() && Role.parse(settings.server().role()) != Role.ALL) {
            WarmUp.run();
        }
    }

    /** All roles in one process, connected by in-process channels. */
    private void startAll() throws IOException {
        String unique = UUID.randomUUID().toString();
        ManagedChannel search = GrpcServers.inProcessChannel("search-" + unique);
        ManagedChannel mailbox = GrpcServers.inProcessChannel("mailbox-" + unique);
        closers.add(GrpcServers.closing(search));
        // Closed after the search service, which uploads its index copies when it stops.
        closers.add(GrpcServers.closing(mailbox));
        MailboxService mailboxService =
                mailboxService(
                        new SearchServiceClient(Nodes.one(tracing.calling(search))), Peers.NONE);
        Server mailboxServer =
                GrpcServers.inProcess(
                        "mailbox-" + unique,
                        tracing.serving(mailboxService.services()),
                        new LocalCallThreads(
                                EnumSet.complementOf(EnumSet.of(MethodType.BIDI_STREAMING)),
                                mailboxService.threads()));
        closers.add(GrpcServers.closing(mailboxServer));
        startAdministration(mailboxService, Nodes.one(tracing.calling(search)));
        SearchService searchService =
                searchService(searchConfig(), Nodes.one(tracing.calling(mailbox)));
        Server searchServer =
                GrpcServers.inProcess(
                        "search-" + unique,
                        tracing.serving(
                                List.of(searchService.definition(), searchService.upkeep())),
                        new LocalCallThreads(Set.of(MethodType.UNARY), threads()));
        closers.add(GrpcServers.closing(searchServer));
        startFrontend(Nodes.one(tracing.calling(mailbox)));
        if (settings.lmtp().enabled()) {
            startLmtp(Nodes.one(tracing.calling(mailbox)));
        }
    }

    private void startMailbox(ServiceTrust trust) throws IOException {
        MailboxSettings mailbox = settings.mailbox();
        InetSocketAddress address =
                Addresses.of("culver.mailbox", mailbox.address(), mailbox.port());
        ServerCredentials credentials = trust.server("culver.mailbox.address", address);
        Nodes addressed =
                nodes(
                        trust,
                        ProcessRole.SEARCH,
                        "culver.search.target",
                        settings.search().target());
        NamedNodes search = SearchServiceClient.named(addressed, clock);
        HandoverSettings times = settings.handover();
        Nodes nodes = mailboxNodes(trust);
        var peers = new PeerNodes(nodes, it -> Addresses.isHere(it, address), threads());
        MailboxService service = mailboxService(new SearchServiceClient(search), peers);
        var membership = new Membership(times, service.accountsInUse(), nodes, peers, meters);
        warmUp();
        Server server =
                GrpcServers.network(
                        address,
                        credentials,
                        trust.guarding(membership.beside(tracing.serving(service.services()))),
                        service.threads());
        closers.add(GrpcServers.closing(server, service::leave, membership::end));
        closers.add(membership.join());
        listening.put("mailbox", address);
        startAdministration(service, search.nodes());
    }

    private void startSearch(ServiceTrust trust) {
        SearchSettings search = settings.search();
        InetSocketAddress address = Addresses.of("culver.search", search.address(), search.port());
        ServerCredentials credentials = trust.server("culver.search.address", address);
        SearchService service =
                searchService(searchConfig().asNode(search.name()), mailboxNodes(trust));
        warmUp();
        Server server =
                GrpcServers.network(
                        address,
                        credentials,
                        trust.guarding(
                                tracing.serving(List.of(service.definition(), service.upkeep()))),
                        threads());
        closers.add(GrpcServers.closing(server));
        listening.put("search", address);
    }

    private MailboxService mailboxService(SearchServiceClient search, Peers peers) {
        Store store = closers.add(Stores.open(settings, tracing.telemetry(), meters));
        management.decide(
                Management.STORE, new StoreProbe(it -> store.directory().find(it), threads()));
        return closers.add(
                new MailboxService(
                        mailboxConfig(),
                        store,
                        search,
                        peers,
                        Identities.of(settings, clock, closers),
                        clock,
                        random,
                        meters,
                        tracing.tracer()));
    }

    private MailboxServiceConfig mailboxConfig() {
        MailboxSettings mailbox = settings.mailbox();
        QuotaLimits quota = settings.quota().limits();
        try {
            return MailboxServiceConfig.forThisMachine(
                            mailbox.retention(),
                            mailbox.sweptAccountsPerSecond(),
                            mailbox.scannedMessages(),
                            quota)
                    .withDefaultDomain(settings.accounts().checkedDomain())
                    .withAccountHeapPercent(mailbox.accountHeapPercent())
                    .withScram(LoginConfigs.usesScram(settings.login()))
                    .withCountries(countries(mailbox.countryDatabase()));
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

    private SearchService searchService(SearchConfig config, Nodes mailbox) {
        return closers.add(SearchService.start(config, mailbox, clock, random, meters));
    }

    private SearchConfig searchConfig() {
        SearchSettings search = settings.search();
        return SearchConfig.of(data.resolve("search"))
                .withAttachments(search.attachments())
                .withIndexing(
                        NumberRange.between(
                                1,
                                OPEN_INDEXES_MAX,
                                "culver.search.open-indexes",
                                search.openIndexes()),
                        IndexingKind.parse(search.indexing()) == IndexingKind.EAGER)
                .withCopies(copies(search));
    }

    private CopySettings copies(SearchSettings search) {
        if (search.copyDelay().isNegative()) {
            throw new ConfigurationException(
                    "culver.search.copy-delay is " + search.copyDelay() + ": give 0s or more");
        }
        int mebibytesPerSecond =
                NumberRange.atLeast(
                        1,
                        "culver.search.copy-mebibytes-per-second",
                        search.copyMebibytesPerSecond());
        return new CopySettings(
                CopyKind.parse(search.copies()).areKept(Role.parse(settings.server().role())),
                NumberRange.atLeast(1, "culver.search.copy-messages", search.copyMessages()),
                search.copyDelay(),
                DataSize.ofMebibytes(mebibytesPerSecond));
    }

    private void startFrontend(Nodes mailbox) {
        ImapConfig config =
                ImapConfigs.config(
                        settings.imap(),
                        LoginConfigs.config(settings.login(), settings.oidc()),
                        settings.login().clientAuthority(),
                        settings.limits(),
                        settings.guesses().limits());
        warmUp();
        ImapFrontend started =
                new ImapFrontend(
                        config, mailbox, this::opId, clock, random, meters, tracing.tracer());
        frontend = Optional.of(closers.add(started));
        started.address().ifPresent(it -> listening.put("imap", it));
        started.tlsAddress().ifPresent(it -> listening.put("imaps", it));
        if (settings.sieve().enabled()) {
            InetSocketAddress address =
                    Addresses.of(
                            "culver.sieve", settings.imap().address(), settings.sieve().port());
            scripts = Optional.of(started.serveScripts(address, new SieveLanguage()));
            scripts.ifPresent(it -> listening.put("managesieve", it));
        }
    }

    private void startLmtp(Nodes mailbox) throws IOException {
        LmtpConfig config = LmtpConfigs.config(settings.lmtp(), settings.limits(), data);
        warmUp();
        var transport = new SharedTransport(certificates());
        lmtp =
                Optional.of(
                        closers.add(
                                new LmtpFrontend(
                                        config,
                                        transport,
                                        mailbox,
                                        closers.add(new Interpreter(clock)),
                                        LmtpConfigs.relay(settings.lmtp(), clock),
                                        this::opId,
                                        clock,
                                        meters)));
        lmtp.ifPresent(it -> listening.put("lmtp", it.address()));
    }

    /** Those of the IMAP server; a process without one loads them here. */
    private Optional<Certificates> certificates() {
        return frontend.isPresent()
                ? frontend.get().certificates()
                : ImapConfigs.certificate(settings.imap())
                        .map(files ->
                                closers.add(
                                        new Certificates(
                                                files,
                                                FrontendLimits.CERTIFICATE_CHECK,
                                                clock,
                                                meters)));
    }

    private OpId opId() {
        return new OpId(new UUID(random.nextLong(), random.nextLong()));
    }

    private void startAdministration(MailboxService service, Nodes search) throws IOException {
        var files = new AdministrationFiles(data);
        var started = new Administration(files, service, search, random, closers);
        InetSocketAddress address =
                Addresses.of(
                        "culver.administration", "127.0.0.1", settings.administration().port());
        started.listen(address, files);
        administration = Optional.of(started);
    }

    /** The mailbox nodes, one of which a front end needs before it is ready. */
    private Nodes neededNodes(ProcessRole frontend) {
        Nodes nodes = mailboxNodes(trust(frontend));
        management.decide(settings.mailbox().target(), () -> !nodes.ring().ready().isEmpty());
        var missing = new MissingNodes(nodes.ring(), settings.mailbox().target());
        closers.add(missing::stop);
        missingNodes = Optional.of(missing);
        return nodes;
    }

    private Nodes mailboxNodes(ServiceTrust trust) {
        return nodes(
                trust, ProcessRole.MAILBOX, "culver.mailbox.target", settings.mailbox().target());
    }

    private Nodes nodes(ServiceTrust trust, ProcessRole service, String key, String target) {
        NettyChannelBuilder builder = GrpcServers.networkChannel(target, trust.channel(service));
        Ring ring =
                service == ProcessRole.MAILBOX ? Nodes.weightedRing(builder) : Nodes.ring(builder);
        ManagedChannel channel;
        try {
            channel = builder.build();
        } catch (IllegalArgumentException wrong) {
            throw new ConfigurationException(
                    key + " is " + target + ": " + wrong.getMessage(), wrong);
        }
        Reconnection.keepTrying(channel, RECONNECTION, random);
        closers.add(GrpcServers.closing(channel));
        var _ = channel.getState(true); // connects now: the ring is read before the first call
        RouteMetrics.register(service.toString(), ring, meters);
        return Nodes.of(tracing.calling(channel), ring);
    }

    private Executor threads() {
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        closers.add(threads::shutdown);
        return threads;
    }

    /** A client for the operator's calls, if this process serves them. */
    public Optional<AdministrationClient> administration() {
        return administration.map(Administration::client);
    }

    /** The IMAP front end, if this process has one. */
    public Optional<ImapFrontend> frontend() {
        return frontend;
    }

    /** Where this process serves ManageSieve, if it does. */
    public Optional<InetSocketAddress> scripts() {
        return scripts;
    }

    /** The LMTP server, if this process has one. */
    public Optional<LmtpFrontend> lmtp() {
        return lmtp;
    }

    /**
     * Stops gracefully, but waits only for a limited time: reports itself not ready, closes IMAP
     * connections between two commands, sends gRPC callers to other nodes, waits for running calls,
     * and closes the store.
     */
    @Override
    public void close() {
        management.decide(Management.SERVING, () -> false);
        closers.close();
        management.close();
        settings.close();
    }
}
