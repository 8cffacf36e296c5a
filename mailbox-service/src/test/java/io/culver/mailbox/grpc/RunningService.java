package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.culver.accounts.AccountsConfig;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.source.IdentitySources;
import io.culver.mailbox.MailboxService;
import io.culver.mailbox.MailboxServiceConfig;
import io.culver.mailbox.NodeEnvironment;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.DataSize;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.OpId;
import io.culver.model.QuotaLimits;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.proto.FlagCodec;
import io.culver.proto.GrpcErrors;
import io.culver.proto.IdCodec;
import io.culver.proto.LoginCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.LogInRequest;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.proto.mailbox.v1.OpenRequest;
import io.culver.proto.model.v1.ModelProto;
import io.culver.proto.trust.Caller;
import io.culver.proto.trust.ProcessName;
import io.grpc.Attributes;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.BlockingClientCall;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.TracerProvider;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.function.Executable;

/** A mailbox service behind gRPC, with one account. */
public class RunningService implements AutoCloseable {
    public static final Duration PATIENCE = Duration.ofSeconds(60);

    public final Store store;
    public final SubjectSearch search;
    public final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    public final MailboxService service;
    public final ByteString account;

    private final Server server;

    private final ManagedChannel channel;
    private final List<Runnable> others = new ArrayList<>();

    /** Starts the service with a memory store. */
    public RunningService() throws IOException {
        this(MemoryStore.open());
    }

    /**
     * Starts the service with this store.
     *
     * @param store closed by the caller
     */
    public RunningService(Store store) throws IOException {
        this(store, ByteString.EMPTY);
    }

    /** Starts the service for an account that the store has; adds one if the id is empty. */
    public RunningService(Store store, ByteString existing) throws IOException {
        this(store, existing, AccountsConfig.of(1).withCheapHashes());
    }

    protected RunningService(Store store, ByteString existing, AccountsConfig accounts)
            throws IOException {
        this.store = store;
        this.search = new SubjectSearch(store);
        var random = new SecureRandom();
        service =
                new MailboxService(
                        new MailboxServiceConfig(
                                accounts,
                                DataSize.ofMebibytes(64),
                                MailboxServiceConfig.RETENTION,
                                0,
                                MailboxServiceConfig.SCANNED_MESSAGES,
                                QuotaLimits.NONE,
                                Duration.ofDays(1),
                                false),
                        store,
                        Optional.empty(),
                        search,
                        IdentitySources.NONE,
                        NodeEnvironment.of(
                                Peers.NONE,
                                Clock.systemUTC(),
                                random,
                                meters,
                                TracerProvider.noop().get("test")));

        String name = UUID.randomUUID().toString();
        server =
                InProcessServerBuilder.forName(name)
                        .executor(service.threads())
                        .addServices(service.services())
                        .build()
                        .start();

        channel = InProcessChannelBuilder.forName(name).build();

        account = existing.isEmpty() ? addFirstAccount() : existing;
    }

    /**
     * Retries until the first hashing thread has started, which can take long on a busy machine.
     */
    private ByteString addFirstAccount() {
        Instant end = Instant.now().plus(PATIENCE);
        while (true) {
            try {
                return addAccount("ada@example.org", "correct horse");
            } catch (MailException e) {
                if (e.error() != MailError.UNAVAILABLE || Instant.now().isAfter(end)) {
                    throw e;
                }
            }
        }
    }

    public final ByteString addAccount(String login, String password) {
        return IdCodec.encode(accounts().add(new LoginName(login), Secret.of(password)));
    }

    public final Accounts accounts() {
        return service.accounts().accounts();
    }

    public DirectoryGrpc.DirectoryBlockingStub directory() {
        return DirectoryGrpc.newBlockingStub(channel).withDeadlineAfter(PATIENCE);
    }

    public MailboxesGrpc.MailboxesBlockingStub mailboxes() {
        return MailboxesGrpc.newBlockingStub(channel).withDeadlineAfter(PATIENCE);
    }

    public MessagesGrpc.MessagesBlockingStub messages() {
        return MessagesGrpc.newBlockingStub(channel).withDeadlineAfter(PATIENCE);
    }

    public ChangesGrpc.ChangesBlockingStub changes() {
        return ChangesGrpc.newBlockingStub(channel).withDeadlineAfter(PATIENCE);
    }

    public ChangesGrpc.ChangesStub watching() {
        return ChangesGrpc.newStub(channel);
    }

    /**
     * A channel whose calls have the identity of another process, as over TLS.
     *
     * @param process the name in its certificate
     */
    public Channel from(String process) throws IOException {
        ProcessName name = ProcessName.parse(process).orElseThrow();
        String address = UUID.randomUUID().toString();
        Server added =
                InProcessServerBuilder.forName(address)
                        .executor(service.threads())
                        .addServices(service.services())
                        .addTransportFilter(
                                new ServerTransportFilter() {
                                    @Override
                                    public Attributes transportReady(Attributes connection) {
                                        return connection.toBuilder()
                                                .set(Caller.KEY, new Caller(name, "thumbprint"))
                                                .build();
                                    }
                                })
                        .build()
                        .start();
        ManagedChannel calls = InProcessChannelBuilder.forName(address).build();
        others.add(calls::shutdownNow);
        others.add(added::shutdownNow);
        return calls;
    }

    /** Begins an append. Writes block until the service accepts them. */
    public BlockingClientCall<AppendRequest, AppendResponse> beginAppend() {
        return MessagesGrpc.newBlockingV2Stub(channel).withDeadlineAfter(PATIENCE).append();
    }

    public AppendRequest start(String mailbox, long octets, Flags flags) {
        return AppendRequest.newBuilder()
                .setStart(
                        AppendRequest.Start.newBuilder()
                                .setAccountId(account)
                                .setOpId(newOp())
                                .setMailbox(mailbox)
                                .setFlags(FlagCodec.encode(flags))
                                .setOctets(octets))
                .build();
    }

    public static AppendRequest piece(byte[] octets) {
        return AppendRequest.newBuilder()
                .setOctets(UnsafeByteOperations.unsafeWrap(octets))
                .build();
    }

    /** Appends messages without flags, all in one call. */
    @CanIgnoreReturnValue
    public AppendResponse append(String mailbox, byte[]... messages) throws Exception {
        return append(mailbox, Flags.NONE, messages);
    }

    public AppendResponse append(String mailbox, Flags flags, byte[]... messages) throws Exception {
        var call = beginAppend();
        for (byte[] message : messages) {
            write(call, start(mailbox, message.length, flags));
            for (int at = 0; at < message.length; at += MailboxLimits.APPEND_PIECE_OCTETS) {
                int end = Math.min(at + MailboxLimits.APPEND_PIECE_OCTETS, message.length);
                write(call, piece(Arrays.copyOfRange(message, at, end)));
            }
        }
        return commit(call);
    }

    /**
     * Writes a request. If the service has refused the call, this method or {@link #commit} throws
     * the refusal.
     */
    public static void write(
            BlockingClientCall<AppendRequest, AppendResponse> call, AppendRequest request)
            throws Exception {
        try {
            var _ = call.write(request, PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (StatusException refused) {
            throw GrpcErrors.fromChange(GrpcErrors.unchecked(refused));
        }
    }

    @CanIgnoreReturnValue
    public static AppendResponse commit(BlockingClientCall<AppendRequest, AppendResponse> call)
            throws Exception {
        try {
            call.halfClose();
            AppendResponse response = call.read(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (response == null) {
                throw new AssertionError("no answer");
            }
            return response;
        } catch (StatusException refused) {
            throw GrpcErrors.fromChange(GrpcErrors.unchecked(refused));
        }
    }

    public ModelProto.MailboxSnapshot open(String mailbox) {
        return mailboxes()
                .open(OpenRequest.newBuilder().setAccountId(account).setName(mailbox).build())
                .getSnapshot();
    }

    /** A login with a password, which is not throttled. */
    public static LogInRequest login(String user, String password) {
        var client = new LoginClient(InetAddress.getLoopbackAddress(), "", "", "");
        var credential = Credential.password(new LoginName(user), Secret.of(password));
        return LoginCodec.encode(new LoginRequest(credential, Optional.empty(), client));
    }

    public static ByteString newOp() {
        return IdCodec.encode(new OpId(UUID.randomUUID()));
    }

    /** A small message. */
    public static byte[] mail(String subject) {
        return ("From: Ada <ada@example.org>\r\nSubject: " + subject + "\r\n\r\nHello.\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** The error that a call is refused with. */
    public static MailError refusal(Executable call) {
        RuntimeException failure = assertThrows(RuntimeException.class, call);
        RuntimeException meaning =
                failure instanceof StatusRuntimeException status
                        ? GrpcErrors.fromRead(status)
                        : failure;
        if (meaning instanceof MailException refusal) {
            return refusal.error();
        }
        throw new AssertionError("no refusal", meaning);
    }

    @Override
    public void close() {
        others.forEach(Runnable::run);
        channel.shutdownNow();

        server.shutdownNow();

        service.close();
    }
}
