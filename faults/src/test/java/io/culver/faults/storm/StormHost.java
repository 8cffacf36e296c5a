package io.culver.faults.storm;

import com.google.protobuf.ByteString;
import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.imap.ImapConfig;
import io.culver.imap.ImapFrontend;
import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.MessageLimitConfig;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.netty.Proxies;
import io.culver.imap.protocol.LoginConfig;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.LoginName;
import io.culver.model.NameForm;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.proto.IdCodec;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.routing.Nodes;
import io.culver.search.SearchConfig;
import io.culver.search.SearchService;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/**
 * The real server in this process with the memory store: a mailbox service, a search service and
 * two front ends. Calls of the front ends pass the interceptors of the test.
 */
final class StormHost implements AutoCloseable {
    static final String PASSWORD = "correct horse";
    private static final int FRONTENDS = 2;

    /** The cheapest possible hash, because sessions log in often. */
    private static final PasswordHash PASSWORD_HASH =
            new PasswordHash(
                    "$argon2id$v=19$m=8,t=1,p=1$MDEyMzQ1Njc4OWFiY2RlZg"
                            + "$M7jw0GQI4Kfcxf+xPldfNRYttP89scc9XVAYAcaZ0U0");

    private final SecureRandom random = new SecureRandom();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final String name = UUID.randomUUID().toString();
    private final ManagedChannel search = channel("search");
    private final ManagedChannel mailbox = channel("mailbox");
    private final Store store = MemoryStore.open();
    private final MailboxService mailboxService;
    private final SearchService searchService;
    private final List<Server> servers = new ArrayList<>();
    private final List<ImapFrontend> frontends = new ArrayList<>();

    /**
     * Starts the server.
     *
     * @param folder an empty directory
     */
    StormHost(int users, Path folder, ClientInterceptor... between) throws IOException {
        mailboxService =
                new MailboxService(
                        new MailboxServiceConfig(
                                AccountsConfig.of(2),
                                DataSize.ofMebibytes(64),
                                Duration.ofDays(14),
                                10,
                                MailboxServiceConfig.SCANNED_MESSAGES,
                                QuotaLimits.NONE,
                                Duration.ofDays(1),
                                false),
                        store,
                        Optional.empty(),
                        new SearchServiceClient(Nodes.one(search)),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                Peers.NONE,
                                Clock.systemUTC(),
                                random,
                                meters,
                                TracerProvider.noop().get("test")));
        mailboxService.skipAfterGaps();
        mailboxService.startHeartbeat();
        mailboxService.startSweeping();
        var mailboxServer =
                InProcessServerBuilder.forName(name + "mailbox")
                        .executor(mailboxService.threads())
                        .addServices(mailboxService.services());
        servers.add(mailboxServer.build().start());
        searchService =
                SearchService.start(
                        SearchConfig.of(folder),
                        Nodes.one(mailbox),
                        Clock.systemUTC(),
                        random,
                        meters);
        servers.add(
                InProcessServerBuilder.forName(name + "search")
                        .executor(mailboxService.threads())
                        .addService(searchService.definition())
                        .build()
                        .start());
        for (int i = 0; i < users; i++) {
            addAccount(new LoginName(StormSetting.user(i)));
        }
        Channel channel = ClientInterceptors.intercept(mailbox, between);
        for (int i = 0; i < FRONTENDS; i++) {
            frontends.add(frontend(channel));
        }
    }

    private ManagedChannel channel(String service) {
        return InProcessChannelBuilder.forName(name + service).build();
    }

    private void addAccount(LoginName login) {
        var account = new AccountId(UUID.randomUUID());
        store.accountLog().create(account, Head.EMPTY);
        store.accounts().directory().add(new DirectoryEntry(login, account, PASSWORD_HASH));
        UUID op = UUID.randomUUID();
        ByteBuffer id = ByteBuffer.allocate(2 * Long.BYTES);
        id.putLong(op.getMostSignificantBits()).putLong(op.getLeastSignificantBits()).flip();
        MailboxesGrpc.newBlockingStub(mailbox)
                .create(
                        CreateRequest.newBuilder()
                                .setAccountId(IdCodec.encode(account))
                                .setOpId(ByteString.copyFrom(id))
                                .setName("INBOX")
                                .build());
    }

    private ImapFrontend frontend(Channel channel) {
        return new ImapFrontend(
                new ImapConfig(
                        InetAddress.getLoopbackAddress(),
                        OptionalInt.of(0),
                        OptionalInt.empty(),
                        Optional.empty(),
                        true,
                        false,
                        false,
                        LoginConfig.STANDARD,
                        new Proxies(List.of(), List.of(), List.of()),
                        AdmissionConfig.STANDARD,
                        Timeouts.STANDARD,
                        UploadConfig.STANDARD,
                        MessageLimitConfig.UNLIMITED,
                        DrainConfig.AT_ONCE,
                        NameForm.STANDARD,
                        Optional.empty(),
                        List.of()),
                Nodes.one(channel),
                () -> new OpId(UUID.randomUUID()),
                Clock.systemUTC(),
                random,
                meters,
                TracerProvider.noop().get("test"));
    }

    List<InetSocketAddress> endpoints() {
        return frontends.stream().map(frontend -> frontend.address().orElseThrow()).toList();
    }

    @Override
    public void close() {
        frontends.forEach(ImapFrontend::close);
        servers.forEach(Server::shutdownNow);
        searchService.close();
        mailboxService.close();
        search.shutdownNow();
        mailbox.shutdownNow();
    }
}
