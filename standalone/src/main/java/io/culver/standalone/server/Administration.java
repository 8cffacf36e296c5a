package io.culver.standalone.server;

import io.culver.mailbox.MailboxService;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.operations.OperationService;
import io.culver.operations.api.Surroundings;
import io.culver.operations.sieve.RelaySetting;
import io.culver.proto.routing.Nodes;
import io.culver.sieve.SieveLanguage;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.AdministrationFiles;
import io.culver.standalone.config.Settings;
import io.grpc.Channel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;

/**
 * The services for the operator's commands. Other processes of this machine find their port and
 * their token in files of the data directory.
 */
final class Administration {
    private final AdministrationToken token;
    private final List<ServerServiceDefinition> services;
    private final Executor threads;
    private final Closers ownClosers = new Closers();
    private final Closers closers;
    private final OperationService operations;
    private Optional<Channel> own = Optional.empty();

    /**
     * Creates the services.
     *
     * @param search the nodes of the search service
     * @param mailbox the mailbox nodes; absent in a process with all roles
     */
    Administration(
            ProcessParts process, MailboxService service, Nodes search, Optional<Nodes> mailbox)
            throws IOException {
        this.closers = process.closers();
        this.token =
                AdministrationToken.create(
                        new AdministrationFiles(process.data()).token(), process.random());
        this.threads = service.threads();
        Settings settings = process.settings();
        closers.add(ownClosers);
        operations =
                closers.add(
                        new OperationService(
                                service,
                                new Surroundings(process.data(), this::own, search, mailbox),
                                List.of(
                                        settings.http().outsideAddresses(),
                                        new RelaySetting(!settings.lmtp().relay().isEmpty()),
                                        settings.throttle().limits(),
                                        settings.accounts().passwordRules(),
                                        new SieveLanguage(settings.filters().limits()))));
        services = new ArrayList<>(service.administrationServices(token, search));
        services.add(operations.forOperator(token));
    }

    OperationService operations() {
        return operations;
    }

    /** Made when it is first needed, and closed after the operations that use it. */
    private synchronized Channel own() {
        own = own.or(() -> Optional.of(ownClosers.add(client(ownClosers)).channel()));
        return own.orElseThrow();
    }

    /** Accepts calls at this address, and writes its port to the file. */
    void listen(InetSocketAddress address, AdministrationFiles files) throws IOException {
        Server server = GrpcServers.network(address, services, threads);
        closers.add(GrpcServers.closing(server));
        files.writePort(server.getPort());
        closers.add(files::delete);
    }

    /** A client for this process, which needs no connection. */
    AdministrationClient client() {
        return client(closers);
    }

    private AdministrationClient client(Closers closers) {
        String name = "administration-" + UUID.randomUUID();
        closers.add(GrpcServers.closing(GrpcServers.inProcess(name, services, threads)));
        return AdministrationClient.inProcess(GrpcServers.inProcessChannel(name), token);
    }
}
