package io.culver.imap.host;

import com.google.protobuf.ByteString;
import io.culver.accounts.directory.Accounts;
import io.culver.imap.ImapConfig;
import io.culver.imap.ImapFrontend;
import io.culver.imap.admission.AdmissionConfig;
import io.culver.imap.limits.DrainConfig;
import io.culver.imap.limits.MessageLimitConfig;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.limits.UploadConfig;
import io.culver.imap.netty.Proxies;
import io.culver.imap.netty.TlsFiles;
import io.culver.imap.pop3.Pop3Config;
import io.culver.imap.protocol.LoginConfig;
import io.culver.mailbox.grpc.MetricsInterceptor;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.AnnotationName;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.NameForm;
import io.culver.model.Octets;
import io.culver.model.OpId;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Secret;
import io.culver.model.SpecialUse;
import io.culver.model.login.OpenSession;
import io.culver.model.login.SessionFilter;
import io.culver.model.sieve.ScriptLanguage;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.DeleteRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.SetMetadataRequest;
import io.culver.proto.mailbox.v1.SubscribeRequest;
import io.culver.proto.routing.Nodes;
import io.culver.search.SearchConfig;
import io.culver.search.SearchService;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.transcript.TranscriptHost;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The server that tests connect to: a front end, a mailbox service with a memory store and a search
 * service, in the test's own process.
 */
public final class CulverHost implements TranscriptHost, AutoCloseable {

    public static final String PASSWORD = "correct horse";
    private static final int ATTEMPTS = 20;

    /** All mechanisms. */
    public static final LoginConfig LOGIN =
            new LoginConfig(
                    Set.copyOf(LoginConfig.MECHANISMS),
                    Optional.of(URI.create("https://login.example.org/")),
                    "*");

    /**
     * The mailboxes of a new account in production. A test account keeps only INBOX; the others are
     * created and deleted, so that later mailboxes get the same ids as in production.
     */
    private static final List<String> FIRST_MAILBOXES =
            List.of("INBOX", "Archive", "Drafts", "Junk", "Sent", "Trash");

    private final SecureRandom random = new SecureRandom();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ManagedChannel search;
    private final ManagedChannel mailbox;
    private final ServedNode node;
    private final String searchName;
    private final Path indexes;
    private final ImapFrontend frontend;
    private SearchService searchService;
    private Server searchServer;
    private int accounts;
    private ByteString account = ByteString.EMPTY;

    /**
     * @param tls the certificate; with one, login requires TLS
     */
    public CulverHost(Optional<TlsFiles> tls) {
        this(tls, AdmissionConfig.STANDARD, Timeouts.STANDARD);
    }

    public CulverHost(Optional<TlsFiles> tls, AdmissionConfig admission, Timeouts timeouts) {
        this(
                config(
                        tls,
                        LOGIN,
                        admission,
                        timeouts,
                        UploadConfig.STANDARD,
                        MessageLimitConfig.UNLIMITED));
    }

    public CulverHost(LoginConfig login) {
        this(
                config(
                        Optional.empty(),
                        login,
                        AdmissionConfig.STANDARD,
                        Timeouts.STANDARD,
                        UploadConfig.STANDARD,
                        MessageLimitConfig.UNLIMITED));
    }

    public CulverHost(UploadConfig uploads) {
        this(config(uploads, MessageLimitConfig.UNLIMITED));
    }

    public CulverHost(MessageLimitConfig messageLimits) {
        this(config(UploadConfig.STANDARD, messageLimits));
    }

    public CulverHost(NameForm names) {
        this(
                config(UploadConfig.STANDARD, MessageLimitConfig.UNLIMITED)
                        .with(names, Optional.empty()));
    }

    public CulverHost(Clock clock) {
        this(config(UploadConfig.STANDARD, MessageLimitConfig.UNLIMITED), clock);
    }

    public CulverHost(ImapConfig config) {
        this(config, Clock.systemUTC());
    }

    private CulverHost(ImapConfig config, Clock clock) {
        String name = UUID.randomUUID().toString();
        searchName = name + "-search";
        search = InProcessChannelBuilder.forName(searchName).build();
        mailbox =
                InProcessChannelBuilder.forName(name + "-mailbox")
                        .intercept(new LostStarts())
                        .build();
        try {
            Path folder = Files.createTempDirectory(Path.of("target"), "culver");
            node = patiently(() -> new ServedNode(name + "-mailbox", search, meters));
            indexes = folder.resolve("search");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        startSearch();
        frontend =
                new ImapFrontend(
                        config,
                        Nodes.one(mailbox),
                        () -> new OpId(UUID.randomUUID()),
                        clock,
                        random,
                        meters,
                        TracerProvider.noop().get("test"));
    }

    private static ImapConfig config(UploadConfig uploads, MessageLimitConfig messageLimits) {
        return config(
                Optional.empty(),
                LOGIN,
                AdmissionConfig.STANDARD,
                Timeouts.STANDARD,
                uploads,
                messageLimits);
    }

    private static ImapConfig config(
            Optional<TlsFiles> tls,
            LoginConfig login,
            AdmissionConfig admission,
            Timeouts timeouts,
            UploadConfig uploads,
            MessageLimitConfig messageLimits) {
        return new ImapConfig(
                InetAddress.getLoopbackAddress(),
                OptionalInt.of(0),
                tls.isPresent() ? OptionalInt.of(0) : OptionalInt.empty(),
                tls,
                tls.isEmpty(),
                true,
                false,
                login,
                new Proxies(List.of(), List.of(), List.of()),
                admission,
                timeouts,
                uploads,
                messageLimits,
                DrainConfig.AT_ONCE,
                NameForm.STANDARD,
                Optional.empty(),
                List.of());
    }

    /** Starts the search service, with the indexes that it had before. */
    public final void startSearch() {
        searchService =
                SearchService.start(
                        SearchConfig.of(indexes),
                        Nodes.one(mailbox),
                        Clock.systemUTC(),
                        random,
                        meters);
        searchServer = searchServer(searchService.definition());
    }

    private Server searchServer(ServerServiceDefinition service) {
        try {
            return InProcessServerBuilder.forName(searchName)
                    .executor(threads)
                    .addService(service)
                    .intercept(new MetricsInterceptor(meters))
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces the search service. */
    public void serveSearch(ServerServiceDefinition service) {
        searchServer.shutdownNow();
        searchServer = searchServer(service);
    }

    /** Stops the search service. */
    public void stopSearch() {
        searchServer.shutdownNow();
        searchService.close();
    }

    @Override
    public void newAccount() {
        accounts++;
        account = IdCodec.encode(node.addAccount(new LoginName(login())));
        var mailboxes = MailboxesGrpc.newBlockingStub(mailbox);
        for (String name : FIRST_MAILBOXES) {
            mailboxes.create(
                    CreateRequest.newBuilder()
                            .setAccountId(account)
                            .setOpId(newOp())
                            .setName(name)
                            .build());
        }
        for (String name : FIRST_MAILBOXES.subList(1, FIRST_MAILBOXES.size())) {
            mailboxes.delete(
                    DeleteRequest.newBuilder()
                            .setAccountId(account)
                            .setOpId(newOp())
                            .setName(name)
                            .build());
        }
        mailboxes.subscribe(
                SubscribeRequest.newBuilder()
                        .setAccountId(account)
                        .setOpId(newOp())
                        .setName("INBOX")
                        .build());
    }

    /** Creates a mailbox in the newest account, as an import does. */
    public void importMailbox(String name, SpecialUse use) {
        MailboxesGrpc.newBlockingStub(mailbox)
                .create(
                        CreateRequest.newBuilder()
                                .setAccountId(account)
                                .setOpId(newOp())
                                .setName(name)
                                .setUse(MailboxCodec.encode(Optional.of(use)))
                                .build());
    }

    /** Sets annotations of the newest account, as an operator does. */
    public void annotate(Map<AnnotationName, Optional<Octets>> changes) {
        MailboxesGrpc.newBlockingStub(mailbox)
                .setMetadata(
                        SetMetadataRequest.newBuilder()
                                .setAccountId(account)
                                .setOpId(newOp())
                                .addAllAnnotations(AnnotationCodec.encodeChanges(changes))
                                .build());
    }

    /** Makes so many changes to the newest account that it forgets earlier operations. */
    public void forgetOperations() {
        for (int i = 0; i <= MailboxLimits.REMEMBERED_OPERATIONS; i++) {
            MailboxesGrpc.newBlockingStub(mailbox)
                    .subscribe(
                            SubscribeRequest.newBuilder()
                                    .setAccountId(account)
                                    .setOpId(newOp())
                                    .setName("elsewhere")
                                    .setSubscribed(i % 2 == 0)
                                    .build());
        }
    }

    @Override
    public void limit(Map<String, Long> limits) {
        Map<QuotaResource, QuotaSetting> settings = new HashMap<>();
        limits.forEach((resource, amount) ->
                settings.put(QuotaResource.valueOf(resource), new QuotaSetting.AtMost(amount)));
        node.service().mail().settings().setQuota(new LoginName(login()), settings);
    }

    /** Sets the password of the newest account, as an operator does. */
    public void setPassword(String password) {
        directory().setPassword(new LoginName(login()), Secret.of(password));
    }

    public void deleteAccount(String login) {
        directory().deletion().delete(new LoginName(login));
    }

    public AccountId idOf(String login) {
        return directory().find(new LoginName(login));
    }

    /** The open sessions, as the mailbox service lists them. */
    public List<OpenSession> sessions(SessionFilter filter) {
        List<OpenSession> all = new CopyOnWriteArrayList<>();
        var _ = node.service().watches().sessions().list(filter, all::addAll);
        return all;
    }

    /** Creates a mailbox without the front end's rules for names. */
    public void createMailbox(String login, String name) {
        var request =
                CreateRequest.newBuilder()
                        .setAccountId(IdCodec.encode(idOf(login)))
                        .setOpId(newOp())
                        .setName(name);
        MailboxesGrpc.newBlockingStub(mailbox).create(request.build());
    }

    private Accounts directory() {
        return node.service().accounts().accounts();
    }

    private static ByteString newOp() {
        return IdCodec.encode(new OpId(UUID.randomUUID()));
    }

    /**
     * Retries the step: hashing passwords takes time, and the service limits how many requests wait
     * for it.
     */
    private static <T> T patiently(Supplier<T> step) {
        RuntimeException last = new IllegalStateException("never tried");
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                return step.get();
            } catch (StatusRuntimeException | MailException | IllegalStateException busy) {
                last = busy;
            }
        }
        throw last;
    }

    @Override
    public ImapClient connect() {
        return ImapClient.connect(address());
    }

    @Override
    public void login(ImapClient client) {
        var _ = patiently(() -> client.login(login(), PASSWORD).orThrow());
    }

    /** The mailbox service, for tests that cause faults in it. */
    public ServedNode node() {
        return node;
    }

    /** The number of commands of this name, in lower case, that ended with OK. */
    public long completed(String command) {
        return meters.timer("imap_command_seconds", "command", command, "result", "ok").count();
    }

    /**
     * How often processing a command of this name had one of these results, such as "postponed".
     */
    public long results(String command, String... results) {
        return Stream.of(results)
                .mapToLong(result ->
                        meters.timer("imap_command_seconds", "command", command, "result", result)
                                .count())
                .sum();
    }

    /** The number of login attempts with this result, by any mechanism. */
    public int logins(String result) {
        return (int)
                meters.find("imap_logins_total").tag("result", result).counters().stream()
                        .mapToDouble(Counter::count)
                        .sum();
    }

    /** The number of successful calls of this method, in any service. */
    public long answered(MethodDescriptor<?, ?> method) {
        return meters.timer("rpc_seconds", "method", method.getFullMethodName(), "result", "OK")
                .count();
    }

    /** The number of calls of this service that have ended, by the name of their method. */
    public Map<String, Long> calls(String service) {
        Map<String, Long> calls = new HashMap<>();
        for (Timer timer : meters.find("rpc_seconds").timers()) {
            String method = String.valueOf(timer.getId().getTag("method"));
            if (method.startsWith(service + "/") && timer.count() > 0) {
                calls.merge(method.substring(service.length() + 1), timer.count(), Long::sum);
            }
        }
        return calls;
    }

    /** The number of passwords that were hashed. */
    public long hashes() {
        return meters.get("culver_password_hash_seconds").timer().count();
    }

    /** How often clients exceeded the limit of this name. */
    public int hits(String limit) {
        return (int) meters.counter("imap_limit_hits_total", "limit", limit).count();
    }

    public String login() {
        return "user" + accounts + "@example.org";
    }

    public InetSocketAddress address() {
        return frontend.address().orElseThrow();
    }

    /** Also serves POP3, at the address that it returns. */
    public InetSocketAddress servePop3(boolean isImplicitTls, Pop3Config config) {
        return frontend.servePop3(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), isImplicitTls, config);
    }

    /** Also serves ManageSieve, at the address that it returns. */
    public InetSocketAddress serveScripts(ScriptLanguage language) {
        return frontend.serveScripts(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), language);
    }

    public InetSocketAddress tlsAddress() {
        return frontend.tlsAddress().orElseThrow();
    }

    @Override
    public void close() {
        frontend.close();
        stopSearch();
        List.of(search, mailbox).forEach(ManagedChannel::shutdownNow);
        node.close();
        threads.shutdown();
    }
}
