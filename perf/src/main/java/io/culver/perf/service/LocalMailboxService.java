package io.culver.perf.service;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.proto.IdCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.routing.Nodes;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** A mailbox service in this process, without a search service. */
final class LocalMailboxService implements AutoCloseable {
    /** The most messages of one {@link #append}. */
    static final int APPENDED_AT_ONCE = 200;

    private static final int PIECE = 1 << 17;

    private final Store store;
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ManagedChannel noSearch =
            InProcessChannelBuilder.forName("no search service").build();
    private final MailboxService service;
    private final InProcessServer server;

    /**
     * Starts the service.
     *
     * @param store closed by the caller
     */
    LocalMailboxService(Store store) throws IOException {
        this.store = store;
        service =
                new MailboxService(
                        new MailboxServiceConfig(
                                AccountsConfig.of(AccountsConfig.HASHING_THREADS),
                                MailboxServiceConfig.heapShare(25),
                                MailboxServiceConfig.RETENTION,
                                0,
                                0,
                                QuotaLimits.NONE,
                                Duration.ofDays(1),
                                false),
                        store,
                        Optional.empty(),
                        new SearchServiceClient(Nodes.one(noSearch)),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                Peers.NONE,
                                Clock.systemUTC(),
                                new SecureRandom(),
                                meters,
                                TracerProvider.noop().get("perf")));
        server = InProcessServer.start(service.services(), service.threads());
    }

    Nodes nodes() {
        return Nodes.one(server.channel());
    }

    MailboxService core() {
        return service;
    }

    SimpleMeterRegistry meters() {
        return meters;
    }

    MailboxesGrpc.MailboxesBlockingStub mailboxes() {
        return MailboxesGrpc.newBlockingStub(server.channel())
                .withDeadlineAfter(ServiceCalls.SILENCE);
    }

    MessagesGrpc.MessagesBlockingStub messages() {
        return MessagesGrpc.newBlockingStub(server.channel())
                .withDeadlineAfter(ServiceCalls.SILENCE);
    }

    static ByteString newOp() {
        return IdCodec.encode(new OpId(UUID.randomUUID()));
    }

    AccountId newAccount() {
        var account = new AccountId(UUID.randomUUID());
        store.accountLog().create(account, Head.EMPTY);
        var login = new LoginName(account.toString());
        store.accounts()
                .directory()
                .add(new DirectoryEntry(login, account, new PasswordHash("$none$")));
        return account;
    }

    void create(AccountId account, String mailbox) {
        mailboxes()
                .create(
                        CreateRequest.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .setOpId(newOp())
                                .setName(mailbox)
                                .build());
    }

    @CanIgnoreReturnValue
    AppendResponse append(AccountId account, String mailbox, List<byte[]> messages)
            throws Exception {
        var call = MessagesGrpc.newBlockingV2Stub(server.channel()).append();
        for (byte[] message : messages) {
            var start =
                    AppendRequest.Start.newBuilder()
                            .setAccountId(IdCodec.encode(account))
                            .setOpId(newOp())
                            .setMailbox(mailbox)
                            .setOctets(message.length);
            var _ = call.write(AppendRequest.newBuilder().setStart(start).build());
            for (int at = 0; at < message.length; at += PIECE) {
                int length = Math.min(message.length - at, PIECE);
                var piece = ByteString.copyFrom(message, at, length);
                var _ = call.write(AppendRequest.newBuilder().setOctets(piece).build());
            }
        }
        call.halfClose();
        AppendResponse response = call.read(1, TimeUnit.MINUTES);
        if (response == null) {
            throw new IOException("the mailbox service did not answer an append");
        }
        return response;
    }

    /** The size of the account's last log entry, in octets. */
    int lastEntrySize(AccountId account) {
        long head = store.accountLog().head(account).orElseThrow().seq().value();
        return store.accountLog()
                .entries(account, new ModSeq(head - 1), 1)
                .getFirst()
                .entry()
                .size();
    }

    /** Stops the service, which writes checkpoints. */
    @Override
    public void close() {
        server.close();
        service.close();
        noSearch.shutdownNow();
    }

    /** The heap that is in use after a garbage collection, in MiB. */
    static double heap() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        Runtime runtime = Runtime.getRuntime();
        return (runtime.totalMemory() - runtime.freeMemory()) / (double) (1 << 20);
    }
}
