package io.culver.standalone.server;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.culver.accounts.access.Grant.Right;
import io.culver.accounts.access.LoginBasis;
import io.culver.accounts.session.Grants;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.model.login.Credential;
import io.culver.model.login.Identity;
import io.culver.model.login.LoginClient;
import io.culver.model.login.LoginRequest;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.node.admin.account.SetPassword;
import io.culver.proto.IdCodec;
import io.culver.proto.LoginCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.DirectoryGrpc;
import io.culver.proto.mailbox.v1.RenewRequest;
import io.culver.proto.trust.GrantHeader;
import io.culver.proto.trust.MethodCallers;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.netty.ServiceTls;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.opentelemetry.api.OpenTelemetry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three front ends, two mailbox nodes, a search node, and Cassandra with password and TLS. An
 * attacker with the certificate of a front end reaches only accounts that are logged in there.
 */
@Proof
class StolenFrontEndIT {
    /** The methods that front ends may call without a grant. */
    private static final Set<String> LOGINS =
            Set.of(
                    "culver.mailbox.v1.Directory/LogIn",
                    "culver.mailbox.v1.Directory/BeginScram",
                    "culver.mailbox.v1.Directory/Renew",
                    "culver.mailbox.v1.Admission/EndAttempt");

    private static final String ADA = "ada@example.org";
    private static final String EVE = "eve@example.org";
    private static final String PASSWORD = "correct horse";
    private static final Duration CALL = Duration.ofSeconds(60);

    @TempDir private static Path folder;

    private static final Closers closers = new Closers();
    private static final List<Integer> nodes = List.of(ReservedPort.next(), ReservedPort.next());
    private static final int searchNode = ReservedPort.next();
    private static final List<Integer> frontEnds =
            List.of(ReservedPort.next(), ReservedPort.next(), ReservedPort.next());
    private static SecuredCassandra cassandra;
    private static ServiceTls stolen;
    private static AccountId ada;

    /** The result of a call. */
    private record Result(Status.Code code, int responses) {}

    @BeforeAll
    static void start() throws Exception {
        Instant now = Instant.now();
        cassandra = closers.add(SecuredCassandra.start(folder.resolve("certificates"), now));
        for (int port : nodes) {
            Map<String, Object> keys = keys(cassandra.certificates(), ProcessRole.MAILBOX);
            keys.putAll(cassandra.settings());
            keys.put("culver.mailbox.port", port);
            run(ProcessRole.MAILBOX, port, keys);
        }
        Map<String, Object> search = keys(cassandra.certificates(), ProcessRole.SEARCH);
        search.put("culver.search.port", searchNode);
        run(ProcessRole.SEARCH, searchNode, search);
        var authority = CertificateAuthority.in(cassandra.certificates().directory(), now);
        List<TrustedProcesses> owners = new ArrayList<>();
        for (int port : frontEnds) {
            var own = new TrustedProcesses(folder.resolve("certificates-" + port));
            authority.issue(
                    own.directory().resolve(ProcessRole.FRONTEND_IMAP.toString()),
                    ProcessRole.FRONTEND_IMAP,
                    "mail-" + port);
            Map<String, Object> keys = keys(own, ProcessRole.FRONTEND_IMAP);
            keys.put("culver.imap.port", port);
            keys.put("culver.imap.insecure-plaintext-login", true);
            run(ProcessRole.FRONTEND_IMAP, port, keys);
            owners.add(own);
        }
        stolen = closers.add(owners.getLast().tls(ProcessRole.FRONTEND_IMAP, now));
        try (AdministrationClient client = operator(0)) {
            ada = client.addAccount(new LoginName(ADA), Secret.of(PASSWORD));
            client.addAccount(new LoginName(EVE), Secret.of(PASSWORD));
        }
    }

    private static Map<String, Object> keys(TrustedProcesses certificates, ProcessRole role) {
        Map<String, Object> keys = new HashMap<>(certificates.settings(role));
        keys.put(
                "culver.mailbox.target",
                nodes.stream().map(port -> "127.0.0.1:" + port).collect(joining(",")));
        keys.put("culver.search.target", "127.0.0.1:" + searchNode);
        keys.put("culver.warm-up", false);
        return keys;
    }

    private static void run(ProcessRole role, int port, Map<String, Object> keys)
            throws IOException, InterruptedException {
        keys.put("culver.data", data(port));
        Path config = folder.resolve(port + ".yml");
        Files.writeString(
                config,
                keys.entrySet().stream()
                        .map(key -> key.getKey() + ": " + key.getValue() + "\n")
                        .collect(joining()));
        closers.add(CulverProcess.start("serve", "--role=" + role, "--config=" + config));
    }

    private static Path data(int port) {
        return folder.resolve("data-" + port);
    }

    private static AdministrationClient operator(int node) {
        return AdministrationClient.open(data(nodes.get(node)));
    }

    @AfterAll
    static void stop() {
        closers.close();
    }

    /** All methods of all services. */
    private static List<MethodDescriptor<Message, Message>> methods() {
        return MethodCallers.listed().stream()
                .map(MethodDescriptor::extractFullServiceName)
                .distinct()
                .flatMap(service -> descriptor(service).getMethods().stream())
                .map(StolenFrontEndIT::ofMessages)
                .toList();
    }

    private static ServiceDescriptor descriptor(String service) {
        try {
            return (ServiceDescriptor)
                    Class.forName(service.replace("culver.", "io.culver.proto.") + "Grpc")
                            .getMethod("getServiceDescriptor")
                            .invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(service, e);
        }
    }

    @SuppressWarnings("unchecked") // all requests and responses are protobuf messages
    private static MethodDescriptor<Message, Message> ofMessages(MethodDescriptor<?, ?> method) {
        return (MethodDescriptor<Message, Message>) method;
    }

    @Test
    void aClientWithoutCertificateGetsNothing() throws IOException {
        ChannelCredentials anonymous =
                TlsChannelCredentials.newBuilder()
                        .trustManager(InsecureTrustManagerFactory.INSTANCE.getTrustManagers())
                        .build();
        for (ChannelCredentials each : List.of(anonymous, InsecureChannelCredentials.create())) {
            try (var calls = new Calls(each, each)) {
                for (var method : methods()) {
                    assertEquals(
                            new Result(Status.Code.UNAVAILABLE, 0),
                            calls.make(method, Octets.EMPTY),
                            method.getFullMethodName());
                }
            }
        }
    }

    @Test
    void aStolenCertificateOpensOnlyWhatIsLoggedInThere() throws IOException {
        try (var calls =
                new Calls(
                        stolen.channel(ProcessRole.MAILBOX), stolen.channel(ProcessRole.SEARCH))) {
            Octets ofEve = calls.logIn(EVE);
            Octets expired = expired();
            Octets ofAda = calls.logIn(ADA);
            Set<String> open = new TreeSet<>();
            for (var method : methods()) {
                String name = method.getFullMethodName();
                // A front end makes these calls for itself, with no user's grant.
                boolean isOwn =
                        name.matches(".*(Weights/(Follow|Leave)|Dialogues/Follow|Probes/Probe)");
                if (LOGINS.contains(name) || isOwn) {
                    continue;
                }
                for (Octets token : List.of(Octets.EMPTY, ofEve, expired)) {
                    Result result = calls.make(method, token);
                    assertEquals(0, result.responses, name);
                    assertNotEquals(Status.Code.UNAVAILABLE, result.code, name);
                }
                if (calls.make(method, ofAda).responses > 0) {
                    open.add(name);
                }
            }
            assertTrue(open.contains("culver.mailbox.v1.Mailboxes/List"), open::toString);
            assertTrue(calls.canRenew(ofAda));
            assertFalse(calls.canRenew(expired));
            assertFalse(calls.canRenew(Octets.EMPTY));
        }
    }

    /** The grant of a login an hour ago. */
    private static Octets expired() throws IOException {
        Instant past = Instant.now().minus(Duration.ofHours(1));
        String holder = "spiffe://culver/frontend-imap/mail-" + frontEnds.getLast();
        var identity = new Identity(ada, new LoginName(ADA), Identity.PASSWORD);
        try (Settings settings = Settings.of(cassandra.settings());
                Store store =
                        Stores.open(
                                settings,
                                PrivateNetworks.loopback(),
                                Clock.systemUTC(),
                                OpenTelemetry.noop(),
                                new SimpleMeterRegistry())) {
            return new Grants(
                            store.accounts().grants(),
                            Clock.fixed(past, ZoneOffset.UTC),
                            new SecureRandom())
                    .issue(
                            identity,
                            LoginBasis.of(identity),
                            EnumSet.allOf(Right.class),
                            past,
                            "",
                            holder);
        }
    }

    /** A change at one node reaches the sessions at all front ends. */
    @Test
    void aNewPasswordEndsAllSessions() {
        String login = "bob@example.org";
        try (AdministrationClient client = operator(0)) {
            client.addAccount(new LoginName(login), Secret.of(PASSWORD));
        }
        List<ImapClient> sessions = new ArrayList<>();
        for (int port : frontEnds) {
            ImapClient client =
                    ImapClient.connect(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            sessions.add(client);
            client.read();
            client.login(login, PASSWORD).orThrow();
        }
        long begin;
        try (AdministrationClient client = operator(1)) {
            begin = System.nanoTime();
            client.run(SetPassword.of(new LoginName(login), Secret.of("battery staple")));
        }
        for (ImapClient session : sessions) {
            assertEquals("* BYE Password was changed; log in again", session.read().text());
            assertTrue(session.readsEnd());
        }
        Duration taken = Duration.ofNanos(System.nanoTime() - begin);
        System.out.println("password changed and sessions ended in " + taken.toMillis() + " ms");
    }

    /** Calls the services with a certificate, or without one. */
    private static final class Calls implements AutoCloseable {
        private final ManagedChannel mailbox;
        private final ManagedChannel search;

        Calls(ChannelCredentials mailbox, ChannelCredentials search) {
            this.mailbox = Grpc.newChannelBuilder("127.0.0.1:" + nodes.getFirst(), mailbox).build();
            this.search = Grpc.newChannelBuilder("127.0.0.1:" + searchNode, search).build();
        }

        Octets logIn(String login) {
            var client = new LoginClient(InetAddress.getLoopbackAddress(), "", "", "");
            var password = Credential.password(new LoginName(login), Secret.of(PASSWORD));
            var request = LoginCodec.encode(new LoginRequest(password, Optional.empty(), client));
            var calls = DirectoryGrpc.newBlockingStub(mailbox).withDeadlineAfter(CALL);
            return OctetsCodec.decode(calls.logIn(request).getAccepted().getGrant().getToken());
        }

        boolean canRenew(Octets token) {
            var request = RenewRequest.newBuilder().addTokens(OctetsCodec.encode(token)).build();
            var calls = DirectoryGrpc.newBlockingStub(mailbox).withDeadlineAfter(CALL);
            return !calls.renew(request).getGrants(0).getToken().isEmpty();
        }

        /** Makes a call for the account of Ada. */
        Result make(MethodDescriptor<Message, Message> method, Octets token) {
            boolean isSearch = method.getFullMethodName().startsWith("culver.search.");
            var headers = new Metadata();
            headers.put(GrantHeader.KEY, token.toArray());
            Channel channel =
                    ClientInterceptors.intercept(
                            isSearch ? search : mailbox,
                            MetadataUtils.newAttachHeadersInterceptor(headers));
            int responses = 0;
            try {
                var call =
                        ClientCalls.blockingServerStreamingCall(
                                channel,
                                method,
                                CallOptions.DEFAULT.withDeadlineAfter(CALL),
                                request(method, token));
                while (call.hasNext()) {
                    var _ = call.next();
                    responses++;
                }
                return new Result(Status.Code.OK, responses);
            } catch (StatusRuntimeException failure) {
                return new Result(failure.getStatus().getCode(), responses);
            }
        }

        private static Message request(MethodDescriptor<Message, Message> method, Octets token) {
            var type =
                    (MethodDescriptor.PrototypeMarshaller<Message>) method.getRequestMarshaller();
            return fill(Objects.requireNonNull(type.getMessagePrototype()), token);
        }

        /** Sets the account and the grant, wherever the request has them. */
        private static Message fill(Message empty, Octets token) {
            Message.Builder message = empty.toBuilder();
            for (FieldDescriptor field : empty.getDescriptorForType().getFields()) {
                switch (field.getFullName()) {
                    case "culver.mailbox.v1.AppendRequest.start",
                            "culver.mailbox.v1.WatchRequest.subscribe" -> {
                        Message inner = message.newBuilderForField(field).build();
                        message.setField(field, fill(inner, token));
                    }
                    case "culver.mailbox.v1.WatchRequest.Subscribe.grant" ->
                            message.setField(field, OctetsCodec.encode(token));
                    default -> {
                        if (field.getName().equals("account_id")) {
                            message.setField(field, IdCodec.encode(ada));
                        }
                    }
                }
            }
            return message.build();
        }

        @Override
        public void close() {
            mailbox.shutdownNow();
            search.shutdownNow();
        }
    }
}
