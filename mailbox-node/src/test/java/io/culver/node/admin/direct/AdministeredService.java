package io.culver.node.admin.direct;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.culver.accounts.AccountsConfig;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.grpc.RunningService;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.node.MailboxNode;
import io.culver.node.NodeSettings;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Sensors;
import io.culver.node.frame.api.Surroundings;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.mailbox.v1.AddAccountRequest;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.routing.Nodes;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;

/** A running core with its topics, and with the services for operators. */
final class AdministeredService extends RunningService {
    private final Path tokenFile;
    final ManagedChannel administrationChannel;
    private final Server server;

    AdministeredService(Path folder) throws IOException {
        this(folder, MemoryStore.open());
    }

    AdministeredService(Path folder, Store store) throws IOException {
        this(folder, store, ByteString.EMPTY);
    }

    AdministeredService(Path folder, Store store, ByteString existing) throws IOException {
        this(folder, store, existing, AccountsConfig.of(1).withCheapHashes());
    }

    AdministeredService(Path folder, Store store, ByteString existing, AccountsConfig accounts)
            throws IOException {
        super(store, existing, accounts);
        String name = InProcessServerBuilder.generateName();
        var own = InProcessChannelBuilder.forName(name).build();
        administrationChannel = own;
        tokenFile = folder.resolve("token");
        var node =
                new MailboxNode(
                        service,
                        NodeSettings.STANDARD,
                        new Surroundings(
                                folder, () -> own, Nodes.one(own), Optional.empty(), Sensors.NONE));
        server =
                InProcessServerBuilder.forName(name)
                        .executor(service.threads())
                        .addServices(
                                node.administrationServices(
                                        AdministrationToken.create(tokenFile, new SecureRandom())))
                        .build()
                        .start();
    }

    /** With hashes that take as long as in production. */
    static AdministeredService withRealHashes(Path folder, Store store) throws IOException {
        return new AdministeredService(folder, store, ByteString.EMPTY, AccountsConfig.of(1));
    }

    AdministrationGrpc.AdministrationBlockingStub administration() throws IOException {
        return AdministrationGrpc.newBlockingStub(administrationChannel)
                .withInterceptors(AdministrationToken.read(tokenFile).toClientInterceptor())
                .withDeadlineAfter(PATIENCE);
    }

    OperationsClient operations() throws IOException {
        var token = AdministrationToken.read(tokenFile).toClientInterceptor();
        return new OperationsClient(ClientInterceptors.intercept(administrationChannel, token));
    }

    /** Runs an operation as the operator. */
    @CanIgnoreReturnValue
    <R extends Record> R run(Operation<?, R> operation) throws IOException {
        return operations().run(operation);
    }

    /** Adds an account by the gRPC method {@code AddAccount}. */
    @CanIgnoreReturnValue
    ByteString addByCall(String login, String password) throws IOException {
        return administration()
                .addAccount(
                        AddAccountRequest.newBuilder()
                                .setLogin(login)
                                .setPassword(ByteString.copyFromUtf8(password))
                                .build())
                .getAccountId();
    }

    @Override
    public void close() {
        administrationChannel.shutdownNow();
        server.shutdownNow();
        super.close();
    }
}
