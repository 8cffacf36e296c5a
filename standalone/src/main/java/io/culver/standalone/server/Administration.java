package io.culver.standalone.server;

import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.node.MailboxNode;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.administration.AdministrationFiles;
import io.grpc.Channel;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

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
    private final MailboxNode node;
    private Optional<Channel> own = Optional.empty();

    /**
     * Creates the node and its services.
     *
     * @param factory gets the channel by which the node calls these services
     */
    Administration(ProcessParts process, Function<Supplier<Channel>, MailboxNode> factory)
            throws IOException {
        closers = process.closers();
        node = closers.add(factory.apply(this::own));
        closers.add(ownClosers);
        closers.add(node::stop);
        token =
                AdministrationToken.create(
                        new AdministrationFiles(process.data()).token(), process.random());
        threads = node.core().threads();
        services = node.administrationServices(token);
    }

    MailboxNode node() {
        return node;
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
