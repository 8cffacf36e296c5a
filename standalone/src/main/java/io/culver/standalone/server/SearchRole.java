package io.culver.standalone.server;

import io.culver.file.FileHandles;
import io.culver.model.DataSize;
import io.culver.proto.routing.Nodes;
import io.culver.proto.routing.ProbeService;
import io.culver.proto.trust.ProcessRole;
import io.culver.search.SearchConfig;
import io.culver.search.SearchService;
import io.culver.search.copy.CopySettings;
import io.culver.search.extract.WorkerSettings;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.CopyKind;
import io.culver.standalone.config.IndexingKind;
import io.culver.standalone.config.NumberRange;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.SearchSettings;
import io.culver.standalone.config.Settings;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/** Starts the search service. */
final class SearchRole {
    /** Each open index takes file handles, of which a process has a limited number. */
    private static final int OPEN_INDEXES_MAX = 10_000;

    private final ProcessParts process;
    private final Settings settings;
    private final Closers closers;

    SearchRole(ProcessParts process) {
        this.process = process;
        this.settings = process.settings();
        this.closers = process.closers();
    }

    /** Starts a node that other processes call. */
    void startNode() {
        ServiceTrust trust = process.trust(ProcessRole.SEARCH);
        SearchSettings search = settings.search();
        InetSocketAddress address = Addresses.of("culver.search", search.address(), search.port());
        ServerCredentials credentials = trust.server("culver.search.address", address);
        SearchService service =
                service(config().asNode(search.name()), new ServiceNodes(process, trust).mailbox());
        process.warmUp();
        var probes = new ProbeService(process.clock());
        var sandbox = new SandboxReport(search);
        sandbox.prepare();
        probes.report(sandbox::faults);
        Executor threads = process.threads();
        var served = GrpcServers.withProbes(served(service), probes, threads);
        Server server = GrpcServers.network(address, credentials, trust.guarding(served), threads);
        closers.add(GrpcServers.closing(server, probes::close));
        process.listens("search", address);
    }

    /** Starts a service that only this process calls. */
    void startInProcess(LocalService local, Nodes mailbox) {
        local.start(
                served(service(config(), mailbox)), Set.of(MethodType.UNARY), process.threads());
    }

    private List<ServerServiceDefinition> served(SearchService service) {
        return process.tracing().serving(List.of(service.definition(), service.upkeep()));
    }

    private SearchService service(SearchConfig config, Nodes mailbox) {
        Path directory = Path.of(settings.search().memoryDirectory());
        var memory = new WorkerSettings.Memory(directory, process.isStorePlain(mailbox));
        return closers.add(
                SearchService.start(
                        config.with(memory),
                        mailbox,
                        process.clock(),
                        process.random(),
                        process.meters()));
    }

    private SearchConfig config() {
        SearchSettings search = settings.search();
        return SearchConfig.of(process.data().resolve("search"))
                .withAttachments(search.attachments())
                .withRenewalRate(
                        DataSize.ofMebibytes(
                                NumberRange.between(
                                        1,
                                        10_000,
                                        "culver.search.renewal-mebibytes-per-second",
                                        search.renewalMebibytesPerSecond())))
                .withIndexing(
                        openIndexes(search),
                        IndexingKind.parse(search.indexing()) == IndexingKind.EAGER)
                .withCopies(copies(search));
    }

    /** A node of its own has the handles of the other roles, too. */
    private int openIndexes(SearchSettings search) {
        int wanted =
                NumberRange.between(
                        1, OPEN_INDEXES_MAX, "culver.search.open-indexes", search.openIndexes());
        return process.role() == Role.ALL
                ? Math.min(wanted, FileHandles.OF_THIS_PROCESS.indexes())
                : wanted;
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
                CopyKind.parse(search.copies()).areKept(process.role()),
                NumberRange.atLeast(1, "culver.search.copy-messages", search.copyMessages()),
                search.copyDelay(),
                DataSize.ofMebibytes(mebibytesPerSecond));
    }
}
