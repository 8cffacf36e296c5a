package io.culver.imap.host;

import io.culver.accounts.AccountsConfig;
import io.culver.accounts.access.ExtraCredential.ScramKeys;
import io.culver.accounts.credential.CredentialRepository;
import io.culver.accounts.credential.ScramSha256;
import io.culver.accounts.history.Countries;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.password.Passwords;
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
import io.culver.model.DataSize;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.QuotaLimits;
import io.culver.model.Secret;
import io.culver.proto.GrpcErrors;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.routing.Nodes;
import io.culver.storage.codec.SealingKeys;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessServerBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A mailbox service with a memory store, in the test's own process. Tests can delay or refuse its
 * calls, cut its connections and restart it.
 */
public final class ServedNode implements AutoCloseable {

    private static final long END_SECONDS = 10;

    /** The least, as hundreds of accounts log in. */
    private static final DataSize HASH_MEMORY = DataSize.ofKibibytes(8);

    /** The hash of {@link CulverHost#PASSWORD}. */
    private static final PasswordHash PASSWORD_HASH =
            new PasswordHash(
                    "$argon2id$v=19$m=8,t=2,p=1$MDEyMzQ1Njc4OWFiY2RlZg"
                            + "$GVAqX7PlbA+7M0JepoSeWOpbCYRiI5m47mWTr5BeoMQ");

    /** Made once: the service would spend more on each account's than most tests need in all. */
    private static final ScramKeys SCRAM_KEYS =
            ScramSha256.keys(
                    Secret.of(CulverHost.PASSWORD),
                    Octets.wrap("0123456789abcdef".getBytes(StandardCharsets.US_ASCII)),
                    AccountLimits.SCRAM_ITERATIONS,
                    ScramSha256.hash(
                            Octets.wrap(PASSWORD_HASH.phc().getBytes(StandardCharsets.US_ASCII))));

    private final String name;
    private final Channel search;

    private final MeterRegistry meters;
    private final SecureRandom random = new SecureRandom();
    private final HoldableStore holdable = new HoldableStore();
    private final DamagedStore damaged = new DamagedStore(holdable.ports());
    private final Store store = damaged.ports();
    private final Watches watches = new Watches();
    private final Holding holding = new Holding();
    private final LostResponses cuts = new LostResponses();
    private final ReceivedCalls calls = new ReceivedCalls();
    private final WireFacts wire = new WireFacts();
    private MailboxService service;
    private Server server;

    /** Starts the service as an in-process server of this name. */
    public ServedNode(String name, Channel search, MeterRegistry meters) {
        this.name = name;
        this.search = search;
        this.meters = meters;
        service = newService();
        server = serve(name, service.services());
    }

    /** The service that runs now, for what an operator would do. */
    public MailboxService service() {
        return service;
    }

    /** Adds an account without mailboxes. Its password is {@link CulverHost#PASSWORD}. */
    public AccountId addAccount(LoginName login) {
        var account = new AccountId(UUID.randomUUID());
        store.accountLog().create(account, Head.EMPTY);
        store.accounts().directory().add(new DirectoryEntry(login, account, PASSWORD_HASH));
        var _ = new CredentialRepository(store.accounts().credentials()).add(account, SCRAM_KEYS);
        return account;
    }

    private MailboxService newService() {
        return new MailboxService(
                new MailboxServiceConfig(
                        new AccountsConfig(
                                2,
                                HASH_MEMORY,
                                Passwords.REMEMBERED,
                                "",
                                true,
                                Countries.NONE,
                                SealingKeys.none()),
                        DataSize.ofMebibytes(64),
                        MailboxServiceConfig.RETENTION,
                        0,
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
    }

    private Server serve(String at, List<ServerServiceDefinition> services) {
        try {
            return InProcessServerBuilder.forName(at)
                    .executor(service.threads())
                    .addServices(services)
                    .intercept(watches)
                    .intercept(holding)
                    .intercept(cuts)
                    .intercept(calls)
                    .intercept(wire)
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Delays all calls of this method until the latch is released. */
    public void hold(MethodDescriptor<?, ?> method, CountDownLatch until) {
        holding.held.put(method.getFullMethodName(), until);
    }

    /**
     * Refuses all calls of this method with this status, or accepts them again if the status is OK.
     */
    public void refuse(MethodDescriptor<?, ?> method, Status status) {
        holding.refused.put(method.getFullMethodName(), status.asRuntimeException(new Metadata()));
    }

    /** Refuses all calls of this method, as the service would. */
    public void refuse(MethodDescriptor<?, ?> method, MailException refusal) {
        holding.refused.put(method.getFullMethodName(), GrpcErrors.toStatus(refusal));
    }

    /** Returns the interceptor that loses responses. */
    public LostResponses cuts() {
        return cuts;
    }

    public WireFacts wire() {
        return wire;
    }

    public ReceivedCalls calls() {
        return calls;
    }

    /** The store, to delay reads. */
    public HoldableStore store() {
        return holdable;
    }

    /** The store, to damage its data. */
    public DamagedStore damaged() {
        return damaged;
    }

    /** Closes all watch streams, but no other call. */
    public void endWatches(Status status) {
        watches.end(status);
    }

    /** Closes all connections with their calls, and accepts new ones. */
    public void cutConnection() {
        end(server);
        server = serve(name, service.services());
    }

    /** Stops the service and starts a new one with the same store. */
    public void restart() {
        close();
        service = newService();
        server = serve(name, service.services());
    }

    private static void end(Server server) {
        try {
            if (!server.shutdownNow().awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("a server did not end");
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        end(server);
        service.close();
    }

    /** Delays or refuses calls. */
    private static final class Holding implements ServerInterceptor {

        private final Map<String, CountDownLatch> held = new ConcurrentHashMap<>();
        private final Map<String, StatusRuntimeException> refused = new ConcurrentHashMap<>();

        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            String method = call.getMethodDescriptor().getFullMethodName();
            StatusRuntimeException refusal = refused.get(method);
            if (refusal != null && !refusal.getStatus().isOk()) {
                var trailers = new Metadata();
                Optional.ofNullable(refusal.getTrailers()).ifPresent(trailers::merge);
                call.close(refusal.getStatus(), trailers);
                return new ServerCall.Listener<>() {};
            }
            try {
                held.getOrDefault(method, new CountDownLatch(0)).await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return next.startCall(call, headers);
        }
    }

    /** Remembers the open watch streams. */
    private static final class Watches implements ServerInterceptor {

        private final Set<ServerCall<?, ?>> open = ConcurrentHashMap.newKeySet();

        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            String method = call.getMethodDescriptor().getFullMethodName();
            if (method.equals(ChangesGrpc.getWatchMethod().getFullMethodName())) {
                open.add(call);
            }
            return next.startCall(call, headers);
        }

        void end(Status status) {
            open.removeIf(ServerCall::isCancelled);
            open.forEach(call -> call.close(status, new Metadata()));
            open.clear();
        }
    }
}
