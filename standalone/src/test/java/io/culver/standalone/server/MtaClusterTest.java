package io.culver.standalone.server;

import static io.culver.standalone.server.AuthClient.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.Proof;
import io.grpc.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An MTA's questions to a process with the role {@code lmtp}. */
@Timeout(300)
@Tag("slow")
class MtaClusterTest {
    private static final String TEMPORARY = "FAIL\t1\ttemp\tcode=temp_fail\treason=Try again later";

    @TempDir private Path folder;
    private final int mailboxPort = ReservedPort.next();
    private final Closers closers = new Closers();

    @AfterEach
    void stop() {
        closers.close();
    }

    private CulverServer start(ProcessRole role, Map<String, Object> more) throws IOException {
        Map<String, Object> all = new HashMap<>(more);
        all.put("culver.role", role.toString());
        all.put("culver.warm-up", false);
        all.put("culver.store", "memory");
        all.put("culver.data", folder.resolve(role.toString()).toString());
        all.put("culver.lmtp.port", 0);
        all.put("culver.auth.enabled", true);
        all.put("culver.auth.port", 0);
        all.put("culver.lookup.enabled", true);
        all.put("culver.lookup.port", 0);
        all.put("culver.limits.login-delay", "10ms");
        all.put("culver.mailbox.port", mailboxPort);
        all.put("culver.mailbox.target", "127.0.0.1:" + mailboxPort);
        all.put("culver.search.target", "127.0.0.1:" + ReservedPort.next());
        return closers.add(CulverServer.start(Settings.of(all)));
    }

    @Test
    void asksTheMailboxNodeWithItsCertificate() throws IOException {
        var processes = TrustedProcesses.in(folder.resolve("certificates"), Instant.now());
        var _ = start(ProcessRole.MAILBOX, processes.settings(ProcessRole.MAILBOX));
        CulverServer lmtp = start(ProcessRole.LMTP, processes.settings(ProcessRole.LMTP));
        try (var administration = AdministrationClient.open(folder.resolve("mailbox"))) {
            administration.addAccount(new LoginName("ada"), Secret.of("right"));
        }

        try (var mta = new AuthClient(lmtp.auth().orElseThrow(), 0);
                var postfix = new LookupClient(lmtp.lookup().orElseThrow())) {
            assertEquals("FAIL\t1\tuser=ada", mta.ask(plain(1, "192.0.2.1", "ada", "first")));
            assertEquals("FAIL\t2\tuser=ada", mta.ask(plain(2, "192.0.2.1", "ada", "second")));
            assertEquals("OK\t3\tuser=ada", mta.ask(plain(3, "192.0.2.1", "ada", "right")));
            assertEquals(1, lmtp.meters().counter("lmtp_login_delays_total").count());
            assertEquals("OK ada", postfix.find("senders", "ada"));
            assertEquals("action=DUNNO", postfix.policy("ada", "0"));
        }
    }

    @Test
    void defersWhileTheNodeLacksTheServices() throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), mailboxPort);
        Server node = GrpcServers.network(address, List.of(), Runnable::run);
        closers.add(node::shutdownNow);

        assertDefers(start(ProcessRole.LMTP, Map.of()));
    }

    /** Each call waits for a node, and is repeated. */
    @Test
    @Proof
    void defersWhileNoNodeRuns() throws IOException {
        assertDefers(start(ProcessRole.LMTP, Map.of()));
    }

    private static void assertDefers(CulverServer lmtp) throws IOException {
        try (var current = new AuthClient(lmtp.auth().orElseThrow(), 2);
                var first = new AuthClient(lmtp.auth().orElseThrow(), 0);
                var postfix = new LookupClient(lmtp.lookup().orElseThrow())) {
            current.send(plain(1, "192.0.2.1", "ada", "right"));
            first.send(plain(1, "192.0.2.1", "ada", "right"));

            assertEquals("TEMP The accounts cannot be read now", postfix.find("recipients", "ada"));
            assertTrue(postfix.policy("ada", "0").startsWith("action=DEFER_IF_PERMIT 4.3.0"));
            assertEquals(TEMPORARY, current.reply());
            assertEquals(AuthClient.CLOSED, first.reply());
        }
    }
}
