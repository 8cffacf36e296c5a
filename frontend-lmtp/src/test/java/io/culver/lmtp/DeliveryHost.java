package io.culver.lmtp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import io.culver.accounts.AccountsConfig;
import io.culver.accounts.source.IdentitySources;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.file.PrivateFiles;
import io.culver.file.TemporaryDirectory;
import io.culver.lmtp.filter.FilterConfig;
import io.culver.lmtp.filter.RedirectSender;
import io.culver.lmtp.grpc.GrpcMailStore;
import io.culver.lmtp.store.MailStore;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.contents.SendingCheck;
import io.culver.mailbox.contents.StoredGlobalScripts;
import io.culver.mailbox.grpc.SearchServiceClient;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.DataSize;
import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.NameForm;
import io.culver.model.Network;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.model.sieve.GlobalScripts;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.UserScripts;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.client.Backoff;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.FetchRequest;
import io.culver.proto.mailbox.v1.FetchResponse;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.OpenRequest;
import io.culver.proto.mailbox.v1.ReadRequest;
import io.culver.proto.mailbox.v1.ReadResponse;
import io.culver.proto.mailbox.v1.SetMetadataRequest;
import io.culver.proto.model.v1.ModelProto.MailboxSnapshot;
import io.culver.proto.model.v1.ModelProto.Span;
import io.culver.proto.routing.Nodes;
import io.culver.runtime.Waits;
import io.culver.sieve.delivery.Environment;
import io.culver.sieve.delivery.RunLimits;
import io.culver.testkit.net.LmtpClient;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** An LMTP server and a mailbox service with a memory store, in the test's own process. */
public final class DeliveryHost implements AutoCloseable {
    /** Octets that an account may hold. */
    static final int QUOTA = 1024 * 1024;

    /** Octets of the largest accepted message. */
    static final int MESSAGE = 2 * QUOTA;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final String name = UUID.randomUUID().toString();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Store store = MemoryStore.open();
    private final ManagedChannel search = InProcessChannelBuilder.forName("none").build();
    private final ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
    private final MailboxService service;
    private Server server;
    private final LmtpFrontend frontend;

    /** The methods of the mailbox service that were called. */
    final List<String> calls = new CopyOnWriteArrayList<>();

    /** The methods that the mailbox service lacks, as one of an earlier release does. */
    final List<String> unknown = new CopyOnWriteArrayList<>();

    /** What filters have sent. */
    final KeptMail relay = new KeptMail();

    /** The directory for incoming messages. */
    final Path incoming;

    /** The Unix socket on which the server listens, too. */
    final Path socket;

    DeliveryHost(Path directory) throws IOException {
        this(directory, false);
    }

    DeliveryHost(Path directory, boolean rejectsOverQuota) throws IOException {
        this(directory, rejectsOverQuota, NameForm.STANDARD);
    }

    DeliveryHost(Path directory, boolean rejectsOverQuota, NameForm names) throws IOException {
        this(directory, rejectsOverQuota, names, filters("", new RedirectSender.Original()));
    }

    /**
     * The settings of filters at mail.example.org.
     *
     * @param before a script for all users, as from a file; empty for none
     */
    public static FilterConfig filters(String before, RedirectSender sender) {
        return filters(before, "", sender, false);
    }

    static FilterConfig filters(
            String before, String after, RedirectSender sender, boolean allowsAnySender) {
        return new FilterConfig(
                before.isEmpty() ? List.of() : List.of(new FilterConfig.Script("file", before)),
                after.isEmpty() ? List.of() : List.of(new FilterConfig.Script("last", after)),
                new Environment(
                        "mail.example.org",
                        "",
                        "",
                        new Environment.Scanners("", 10, ""),
                        4,
                        RunLimits.STANDARD),
                sender,
                allowsAnySender,
                ZoneOffset.UTC);
    }

    DeliveryHost(Path directory, boolean rejectsOverQuota, FilterConfig filters)
            throws IOException {
        this(directory, rejectsOverQuota, NameForm.STANDARD, filters);
    }

    private DeliveryHost(
            Path directory, boolean rejectsOverQuota, NameForm names, FilterConfig filters)
            throws IOException {
        incoming = PrivateFiles.createDirectories(directory.resolve("incoming"));
        socket = directory.resolve("lmtp");
        service =
                new MailboxService(
                        new MailboxServiceConfig(
                                AccountsConfig.of(1).withCheapHashes(),
                                DataSize.ofMebibytes(64),
                                MailboxServiceConfig.RETENTION,
                                0,
                                0,
                                new QuotaLimits(Map.of(QuotaResource.STORAGE, (long) QUOTA)),
                                Duration.ofDays(1),
                                false),
                        store,
                        Optional.empty(),
                        new SearchServiceClient(Nodes.one(search)),
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                Peers.NONE,
                                Clock.systemUTC(),
                                new SecureRandom(),
                                meters,
                                TracerProvider.noop().get("test")));
        server = serve();
        frontend =
                new LmtpFrontend(
                        new LmtpConfig(
                                Optional.of(
                                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                                Optional.of(socket),
                                "mail.example.org",
                                new DataSize(MESSAGE),
                                names,
                                new TemporaryDirectory(incoming, () -> false),
                                List.of(),
                                List.of(Network.ofClient(InetAddress.getLoopbackAddress())),
                                rejectsOverQuota,
                                filters),
                        new PlainTransport(),
                        Nodes.one(channel),
                        relay,
                        () -> new OpId(UUID.randomUUID()),
                        Clock.systemUTC(),
                        meters);
    }

    private Server serve() throws IOException {
        return InProcessServerBuilder.forName(name)
                .executor(service.threads())
                .addServices(service.services())
                .intercept(
                        new ServerInterceptor() {
                            @Override
                            public <Q, R> ServerCall.Listener<Q> interceptCall(
                                    ServerCall<Q, R> call,
                                    Metadata headers,
                                    ServerCallHandler<Q, R> next) {
                                if (recorded(call)) {
                                    return next.startCall(call, headers);
                                }
                                return new ServerCall.Listener<>() {};
                            }
                        })
                .build()
                .start();
    }

    /** Returns false if the call is refused as unknown. */
    private boolean recorded(ServerCall<?, ?> call) {
        String method = String.valueOf(call.getMethodDescriptor().getBareMethodName());
        calls.add(method);
        if (unknown.contains(method)) {
            call.close(Status.UNIMPLEMENTED, new Metadata());
            return false;
        }
        return true;
    }

    /** Makes the mailbox service unreachable. */
    void stopService() throws InterruptedException {
        server.shutdownNow().awaitTermination();
    }

    /** Makes the mailbox service reachable again. */
    void startService() throws IOException {
        server = serve();
    }

    LmtpClient connect() throws IOException {
        return new LmtpClient(frontend.address());
    }

    /** Delivers a message, whose lines end in LF, and checks that it is accepted. */
    void deliver(String sender, String recipient, String message) throws IOException {
        assertEquals("250 2.0.0 Delivered", offer(sender, recipient, message));
    }

    /** Sends a message in the same way, and returns the reply to it. */
    String offer(String sender, String recipient, String message) throws IOException {
        try (LmtpClient client = connect()) {
            client.greet();
            client.play(
                    "C: MAIL FROM:<%s>\nS: 250\nC: RCPT TO:<%s>\nS: 250\nC: DATA\nS: 354"
                            .formatted(sender, recipient));
            client.send(message.replace("\r\n", "\n").replace("\n", "\r\n") + ".\r\n");
            return client.reply();
        }
    }

    /** Adds an account with these mailboxes. */
    void addAccount(String login, String... mailboxes) {
        var account = new AccountId(UUID.randomUUID());
        store.accountLog().create(account, Head.EMPTY);
        store.accounts()
                .directory()
                .add(new DirectoryEntry(new LoginName(login), account, PasswordHash.NONE));
        for (String mailbox : mailboxes) {
            mailboxes()
                    .create(
                            CreateRequest.newBuilder()
                                    .setAccountId(IdCodec.encode(account))
                                    .setOpId(IdCodec.encode(new OpId(UUID.randomUUID())))
                                    .setName(mailbox)
                                    .build());
        }
    }

    /** The accounts as the LMTP server sees them. */
    MailStore accounts() {
        return new GrpcMailStore(
                Nodes.one(channel),
                new Calls(
                        () -> new OpId(UUID.randomUUID()),
                        new Backoff(Waits::pause, new Random(1), () -> {})),
                NameForm.STANDARD);
    }

    /** Gives an account its only Sieve script, which is active. */
    void setScript(String login, String text) {
        var name = new ScriptName("main");
        Map<AnnotationName, Optional<Octets>> changes = new HashMap<>();
        changes.putAll(UserScripts.of(Map.of()).put(name, text));
        changes.putAll(
                new UserScripts(new TreeMap<>(Map.of(name, text)), Optional.empty())
                        .activate(name));
        annotate(login, changes);
    }

    void annotate(String login, Map<AnnotationName, Optional<Octets>> changes) {
        mailboxes()
                .setMetadata(
                        SetMetadataRequest.newBuilder()
                                .setAccountId(id(login))
                                .setOpId(IdCodec.encode(new OpId(UUID.randomUUID())))
                                .addAllAnnotations(AnnotationCodec.encodeChanges(changes))
                                .build());
    }

    /** Stores a script for all users, before the service has read them. */
    void setGlobalScript(GlobalScripts.Place place, String text) {
        new StoredGlobalScripts(store.indexManifests(), Clock.systemUTC(), new SecureRandom())
                .put(place, text);
    }

    private ByteString id(String login) {
        return IdCodec.encode(
                store.accounts().directory().find(new LoginName(login)).orElseThrow().account());
    }

    void alias(String login, String alias) {
        service.accounts().accounts().names().addAlias(new LoginName(login), new LoginName(alias));
    }

    void checkSending(SendingCheck check) {
        service.hooks().onSending(check);
    }

    void suspend(String domain) {
        service.accounts().caches().suspended().suspend(new DomainName(domain));
    }

    /** Refuses logins to an account. */
    void disable(String login) {
        DirectoryEntry entry =
                store.accounts().directory().find(new LoginName(login)).orElseThrow();
        store.accounts().directory().replace(entry, entry.withDisabled(true));
    }

    /** The messages of a mailbox, in their order. */
    List<String> messages(String login, String mailbox) {
        ByteString account = id(login);
        MailboxSnapshot opened =
                mailboxes()
                        .open(
                                OpenRequest.newBuilder()
                                        .setAccountId(account)
                                        .setName(mailbox)
                                        .build())
                        .getSnapshot();
        List<String> messages = new ArrayList<>();
        if (opened.getStatus().getMessages() > 0) {
            var rows =
                    FetchRequest.newBuilder()
                            .setAccountId(account)
                            .setMailboxId(opened.getStatus().getMailboxId())
                            .setUids(opened.getUids())
                            .build();
            for (FetchResponse row : (Iterable<FetchResponse>) () -> messages().fetch(rows)) {
                row.getRows().getEmailIdsList().forEach(it -> messages.add(read(account, it)));
            }
        }
        return messages;
    }

    private String read(ByteString account, long email) {
        var whole =
                ReadRequest.Stretch.newBuilder()
                        .setEmailId(email)
                        .setSpan(Span.newBuilder().setLength(Long.MAX_VALUE));
        var request = ReadRequest.newBuilder().setAccountId(account).addStretches(whole).build();
        var text = new StringBuilder();
        for (ReadResponse part : (Iterable<ReadResponse>) () -> messages().read(request)) {
            part.getPiecesList()
                    .forEach(it ->
                            text.append(it.getOctets().toString(StandardCharsets.ISO_8859_1)));
        }
        return text.toString();
    }

    private MailboxesGrpc.MailboxesBlockingStub mailboxes() {
        return MailboxesGrpc.newBlockingStub(channel).withDeadlineAfter(PATIENCE);
    }

    private MessagesGrpc.MessagesBlockingStub messages() {
        return MessagesGrpc.newBlockingStub(channel).withDeadlineAfter(PATIENCE);
    }

    @Override
    public void close() {
        frontend.close();
        channel.shutdownNow();
        search.shutdownNow();
        server.shutdownNow();
        service.close();
    }
}
