package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.proto.trust.MethodCallers;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.netty.ServiceTls;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One process of each role, each with its certificate. */
@Tag("slow")
class TrustedClusterTest {
    private static final String MAIL = "Subject: shore\r\n\r\nsea-weed\r\n";

    @TempDir private Path folder;

    private final Instant now = Instant.now();

    private final int mailboxPort = ReservedPort.next();
    private final int searchPort = ReservedPort.next();
    private final Closers closers = new Closers();
    private TrustedProcesses processes;
    private CulverServer frontend;
    private CulverServer lmtp;

    @BeforeEach
    void start() throws IOException {
        processes = TrustedProcesses.in(folder.resolve("certificates"), now);
        closers.add(start(ProcessRole.MAILBOX));
        closers.add(start(ProcessRole.SEARCH)); // stops first: it uploads copies of its indexes
        frontend = closers.add(start(ProcessRole.FRONTEND_IMAP));
        lmtp = closers.add(start(ProcessRole.LMTP));
    }

    @AfterEach
    void stop() {
        closers.close();
    }

    private CulverServer start(ProcessRole role) throws IOException {
        Map<String, Object> all = new HashMap<>(processes.settings(role));
        all.put("culver.role", role.toString());
        all.put("culver.warm-up", false);
        all.put("culver.store", "memory");
        all.put("culver.data", folder.resolve("data-" + role).toString());
        all.put("culver.imap.port", 0);
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.lmtp.port", 0);
        all.put("culver.mailbox.port", mailboxPort);
        all.put("culver.mailbox.target", "127.0.0.1:" + mailboxPort);
        all.put("culver.mailbox.scanned-messages", 0); // searches need the search service
        all.put("culver.search.port", searchPort);
        all.put("culver.search.target", "127.0.0.1:" + searchPort);
        return CulverServer.start(Settings.of(all));
    }

    @Test
    void storesAndFindsMail() {
        try (AdministrationClient administration =
                AdministrationClient.open(folder.resolve("data-mailbox"))) {
            administration.addAccount(new LoginName("anne"), Secret.of("pass-word"));
        }
        try (ImapClient client =
                ImapClient.connect(frontend.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.login("anne", "pass-word").orThrow();
            client.append("INBOX", MAIL.getBytes(StandardCharsets.US_ASCII)).orThrow();
            client.command("SELECT INBOX").orThrow();
            assertEquals(
                    "* SEARCH 1",
                    client.command("SEARCH BODY sea-weed").orThrow().untagged().getFirst().text());
        }
    }

    @Test
    void deliversMail() throws IOException {
        try (AdministrationClient administration =
                AdministrationClient.open(folder.resolve("data-mailbox"))) {
            administration.addAccount(new LoginName("anne"), Secret.of("pass-word"));
        }
        try (var client = new LmtpClient(lmtp.lmtp().orElseThrow().address())) {
            client.greet();
            client.play(
                    """
                    C: MAIL FROM:<>
                    S: 250
                    C: RCPT TO:<anne>
                    S: 250
                    C: RCPT TO:<nobody>
                    S: 550
                    C: DATA
                    S: 354
                    C: .
                    S: 250
                    """);
        }
    }

    /** Tries every method that the role may not call. */
    @Test
    void refusesCallsThatTheRoleMayNotMake() throws IOException {
        for (ProcessRole caller : ProcessRole.values()) {
            Set<String> open = new TreeSet<>();
            Set<String> closed = new TreeSet<>();
            try (ServiceTls tls = processes.tls(caller, now)) {
                for (String name : MethodCallers.listed()) {
                    MethodDescriptor<byte[], byte[]> method = method(name);
                    if (!MethodCallers.allow(caller, method)) {
                        (isRefused(tls, method) ? closed : open).add(name);
                    }
                }
            }
            assertEquals(Set.of(), open, caller + " may call these");
            assertFalse(closed.isEmpty());
        }
    }

    private boolean isRefused(ServiceTls caller, MethodDescriptor<byte[], byte[]> method) {
        boolean isSearch = method.getFullMethodName().startsWith("culver.search.");
        ProcessRole service = isSearch ? ProcessRole.SEARCH : ProcessRole.MAILBOX;
        ManagedChannel channel =
                GrpcServers.networkChannel(
                                "127.0.0.1:" + (isSearch ? searchPort : mailboxPort),
                                caller.channel(service))
                        .build();
        try {
            var options = CallOptions.DEFAULT.withDeadlineAfter(60, TimeUnit.SECONDS);
            var _ = ClientCalls.blockingUnaryCall(channel, method, options, new byte[0]);
            return false;
        } catch (StatusRuntimeException e) {
            // Operators' commands are not on this port at all.
            return List.of(Status.Code.PERMISSION_DENIED, Status.Code.UNIMPLEMENTED)
                    .contains(e.getStatus().getCode());
        } finally {
            channel.shutdownNow();
        }
    }

    private static MethodDescriptor<byte[], byte[]> method(String name) {
        var octets = new Octets();
        return MethodDescriptor.newBuilder(octets, octets)
                .setFullMethodName(name)
                .setType(MethodDescriptor.MethodType.UNARY)
                .build();
    }

    /** Sends and receives messages as they are. */
    private static final class Octets implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
