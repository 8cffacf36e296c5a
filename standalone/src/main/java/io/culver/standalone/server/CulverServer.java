package io.culver.standalone.server;

import io.culver.file.PrivateFiles;
import io.culver.imap.ImapFrontend;
import io.culver.lmtp.LmtpFrontend;
import io.culver.model.Version;
import io.culver.model.time.MachineClock;
import io.culver.node.MailboxNode;
import io.culver.proto.routing.Nodes;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.Settings;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.system.DiskSpaceMetrics;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the roles of one process in the order of their dependencies, and stops them in reverse.
 */
public final class CulverServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(CulverServer.class);

    private final Settings settings;
    private final ProcessParts process;
    private final Closers closers;
    private final Management management;
    private final MailboxRole mailbox;
    private final SearchRole search;
    private final FrontendRoles frontends;
    private Optional<MissingNodes> missingNodes = Optional.empty();

    private CulverServer(Settings settings, Clock clock) {
        this.settings = settings;
        this.process = new ProcessParts(settings, clock);
        this.closers = process.closers();
        this.management = process.management();
        this.mailbox = new MailboxRole(process);
        this.search = new SearchRole(process);
        this.frontends = new FrontendRoles(process);
    }

    /**
     * Starts the role that the settings name.
     *
     * @throws ConfigurationException if a setting cannot be used; its text says what to do
     */
    public static CulverServer start(Settings settings) throws IOException {
        return start(settings, new MachineClock(Clock.systemUTC(), System::nanoTime));
    }

    /** The same with another clock, so that tests can give accounts a past. */
    public static CulverServer start(Settings settings, Clock clock) throws IOException {
        CulverServer server = new CulverServer(settings, clock);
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
        ServiceUser.check(process.data());
        EarlierFiles.close(process.data());
        ZeroCounters.register(process.role(), process.meters());
        management.start().ifPresent(it -> process.listens("management", it));
        PlainPeers.watch(process);
        switch (process.role()) {
            case ALL -> startAll();
            case MAILBOX -> mailbox.startNode();
            case SEARCH -> search.startNode();
            case FRONTEND_IMAP -> frontends.startImap(neededNodes(ProcessRole.FRONTEND_IMAP));
            case FRONTEND_HTTP -> HttpRole.start(process, neededNodes(ProcessRole.FRONTEND_HTTP));
            case LMTP -> {
                Nodes nodes = neededNodes(ProcessRole.LMTP);
                nodes.ring().followUpgrade(process.networks());
                frontends.startLmtp(nodes);
                new MtaQuestions(process).start(nodes);
            }
        }
        management.decide(Management.SERVING, () -> true);
        missingNodes.ifPresent(MissingNodes::check);
        Version version = Version.OWN;
        Gauge.builder("culver_version", () -> 1)
                .tag("version", version.number())
                .tag("commit", version.commit())
                .tag("role", settings.server().role())
                .register(process.meters());
        new DiskSpaceMetrics(process.data().toFile()).bindTo(process.meters());
    }

    private void createDataDirectory() throws IOException {
        Path data = process.data();
        try {
            PrivateFiles.createDirectories(data);
        } catch (FileSystemException refused) {
            throw new ConfigurationException(
                    "culver.data is " + data + ": this directory cannot be created", refused);
        }
    }

    /** Logs what this process is, and where it listens. */
    public void logStart() {
        Role role = process.role();
        Version version = Version.OWN;
        var line =
                log.atInfo()
                        .addKeyValue("version", version.number())
                        .addKeyValue("role", role.toString());
        if (role == Role.ALL || role == Role.MAILBOX) {
            line = line.addKeyValue("store", settings.server().store());
        }
        line = line.addKeyValue("data", process.data().toAbsolutePath());
        for (var service : process.listening().entrySet()) {
            line = line.addKeyValue(service.getKey(), service.getValue());
        }
        line.addKeyValue("commit", version.commit()).log("Culver has started");
        if ((role == Role.ALL || role == Role.MAILBOX)
                && settings.mailbox().credentialKeys().isEmpty()) {
            log.atWarn()
                    .log(
                            "Second factors and other secrets are stored unencrypted; set culver.mailbox.credential-keys");
        }
        if (role == Role.ALL || role == Role.MAILBOX) {
            settings.quota()
                    .warnings()
                    .forEach(it -> log.atWarn().addKeyValue("cause", it).log("Check culver.quota"));
        }
        if (role == Role.ALL && settings.mailbox().namesSeveralNodes()) {
            log.atWarn()
                    .addKeyValue("target", settings.mailbox().target())
                    .log(
                            "The role all ignores culver.mailbox.target, and must be alone on its store; give each process one role");
        }
    }

    /** Starts the warm-up of a process with all roles; others have had theirs. Returns at once. */
    public void warmUpInBackground() {
        if (process.role() == Role.ALL
                && settings.server().warmUp()
                && BackgroundWarmUp.isUseful()) {
            closers.add(BackgroundWarmUp.beside(process)).start();
        }
    }

    /** A front end waits until it reaches a mailbox node; other roles return at once. */
    public void awaitMailboxNode() throws InterruptedException {
        if (missingNodes.isPresent()) {
            missingNodes.get().awaitFirst();
        }
    }

    /** All roles in one process, connected by in-process channels. */
    private void startAll() throws IOException {
        var searchService = new LocalService(process);
        // Closed after the search service, which uploads its index copies when it stops.
        var mailboxService = new LocalService(process);
        Nodes mailboxNode = mailboxService.node();
        mailbox.startInProcess(mailboxService, searchService.node());
        search.startInProcess(searchService, mailboxNode);
        frontends.startImap(mailboxNode);
        if (settings.lmtp().enabled()) {
            frontends.startLmtp(mailboxNode);
        }
        new MtaQuestions(process).start(mailboxNode);
        if (settings.http().enabled()) {
            HttpRole.start(process, mailboxNode);
        }
    }

    /** The mailbox nodes, one of which a front end needs before it is ready. */
    private Nodes neededNodes(ProcessRole frontend) {
        Nodes nodes = new ServiceNodes(process, process.trust(frontend)).mailbox();
        management.decide(settings.mailbox().target(), () -> !nodes.ring().ready().isEmpty());
        var missing = new MissingNodes(nodes.ring(), settings.mailbox().target());
        closers.add(missing::stop);
        missingNodes = Optional.of(missing);
        return nodes;
    }

    /** A client for the operator's calls, if this process serves them. */
    public Optional<AdministrationClient> administration() {
        return mailbox.administration();
    }

    /** The mailbox node, if this process is one. */
    public Optional<MailboxNode> node() {
        return mailbox.node();
    }

    public MeterRegistry meters() {
        return process.meters();
    }

    /** The IMAP front end, if this process has one. */
    public Optional<ImapFrontend> frontend() {
        return frontends.imap();
    }

    /** Where this process serves JMAP, if it does. */
    public Optional<InetSocketAddress> jmap() {
        return Optional.ofNullable(process.listening().get(JmapPort.NAME));
    }

    /** Where this process serves POP3, if it does. */
    public Optional<Pop3Ports> pop3() {
        return frontends.pop3();
    }

    /** Where this process serves ManageSieve, if it does. */
    public Optional<InetSocketAddress> scripts() {
        return frontends.scripts();
    }

    /** The LMTP server, if this process has one. */
    public Optional<LmtpFrontend> lmtp() {
        return frontends.lmtp();
    }

    /** Where this process serves the HTTP API and the console, if it does. */
    public Optional<InetSocketAddress> http() {
        return Optional.ofNullable(process.listening().get(HttpRole.NAME));
    }

    /** Where a standby can fetch from this process. */
    public Optional<InetSocketAddress> site() {
        return Optional.ofNullable(process.listening().get("site"));
    }

    /** Where this process checks the logins at MTAs, if it has a port for that. */
    public Optional<InetSocketAddress> auth() {
        return Optional.ofNullable(process.listening().get(MtaQuestions.AUTH));
    }

    /** Where this process answers the lookups of MTAs, if it has a port for that. */
    public Optional<InetSocketAddress> lookup() {
        return Optional.ofNullable(process.listening().get(MtaQuestions.LOOKUP));
    }

    /**
     * Stops gracefully, but waits only for a limited time: reports itself not ready, closes IMAP
     * connections between two commands, sends gRPC callers to other nodes, waits for running calls,
     * and closes the store.
     */
    @Override
    public void close() {
        management.decide(Management.SERVING, () -> false);
        process.goodbyes().close();
        closers.close();
        management.close();
        settings.close();
    }
}
