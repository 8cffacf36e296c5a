package io.culver.standalone.server;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.netty.CertificateFiles;
import io.culver.lmtp.relay.RelayServer;
import io.culver.lmtp.relay.SmtpRelay;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.cluster.CheckCluster;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.node.admin.cluster.Symptom;
import io.culver.node.admin.sieve.ActivateScript;
import io.culver.node.admin.sieve.PutScript;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.trust.ProcessRole;
import io.culver.runtime.probe.SlowCalls;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A relay and an MTA outside the private networks, which here leave 127.0.0.1 out. */
@Tag("slow")
class OutsidePeersTest {
    private static final String NETWORKS = "culver.private-networks";
    private static final String DELIVERED = "250 2.0.0 Delivered";
    private static final String DEFERRED = "451 4.4.1 The relay is unavailable; try again later";

    @TempDir private Path folder;
    private final Closers closers = new Closers();
    private final Map<String, Object> keys = new HashMap<>();
    private SmtpSink relay;
    private int messages;

    @BeforeEach
    void configure() throws IOException {
        relay = closers.add(new SmtpSink(0));
        keys.put(NETWORKS, "127.0.0.2");
        keys.put("culver.store", "embedded");
        keys.put("culver.warm-up", false);
        keys.put("culver.accounts.default-domain", "example.org");
        keys.put("culver.lmtp.enabled", true);
        keys.put("culver.lmtp.port", 0);
        keys.put("culver.lmtp.relay", "localhost:" + relay.address().getPort());
        keys.put("culver.auth.enabled", true);
        keys.put("culver.auth.port", 0);
    }

    @AfterEach
    void stop() {
        closers.close();
    }

    private Path data() {
        return folder.resolve("data");
    }

    /** An empty store with the mark that the last release gives a new one. */
    private void beginUpgraded() throws IOException {
        Path store = Files.createDirectories(data().resolve("store"));
        Files.writeString(store.resolve("FORMAT"), "culver-store 35\n");
    }

    private void addForward() throws IOException {
        try (var administration = AdministrationClient.open(data())) {
            Commands.addAccount(administration, "ada");
            var operations = new OperationsClient(administration.channel());
            var ada = new LoginName("ada@example.org");
            var name = new ScriptName("main");
            var script = new ScriptText("redirect \"bob@example.net\";");
            operations.run(new PutScript(ada, name, script, Optional.empty()));
            operations.run(new ActivateScript(ada, name, Optional.empty()));
        }
    }

    private String deliver(CulverServer server) throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<eve@example.com>\nS: 250\nC: RCPT TO:<ada@example.org>\nS: 250");
            mta.play("C: DATA\nS: 354\nC: Subject: %s\nC: \nC: Text\nC: .".formatted(messages++));
            return mta.reply();
        }
    }

    /** Whether the port for logins begins its handshake. */
    private static boolean greets(CulverServer server, String from) throws IOException {
        InetSocketAddress port = server.auth().orElseThrow();
        try (var mta =
                new Socket(port.getAddress(), port.getPort(), InetAddress.ofLiteral(from), 0)) {
            return mta.getInputStream().read() >= 0;
        }
    }

    private static double peers(CulverServer server, String state) {
        return server.meters().get("culver_outside_peers").tag("state", state).gauge().value();
    }

    private static List<String> symptoms(CulverServer node, Symptom.Kind kind) {
        return node
                .node()
                .orElseThrow()
                .dispatcher()
                .run(new CheckCluster(), Caller.OPERATOR)
                .symptoms()
                .stream()
                .filter(it -> it.kind() == kind)
                .map(it -> it.name().replace(" " + ProcessParts.name(), ""))
                .toList();
    }

    private static String obstacle(CulverServer node) {
        return node.node()
                .orElseThrow()
                .dispatcher()
                .run(new ShowCluster(), Caller.OPERATOR)
                .upgrade()
                .orElseThrow()
                .obstacle()
                .orElse("");
    }

    @Test
    void aNewInstallationRefusesThem() throws IOException {
        Path socket = folder.resolve("auth");
        keys.put("culver.auth.socket", socket.toString());
        CulverServer server = closers.add(Commands.serve(data(), keys));
        addForward();

        assertEquals(DEFERRED, deliver(server));
        assertEquals(List.of(), relay.accepted());
        assertFalse(greets(server, "127.0.0.1"));
        assertTrue(greets(server, "127.0.0.2"));
        try (var mta = new AuthClient(UnixDomainSocketAddress.of(socket), 2)) {
            assertFalse(mta.handshake().isEmpty());
        }
        assertEquals(
                List.of("mta 127.0.0.1 (all)", "relay 127.0.0.1 (all)"),
                symptoms(server, Symptom.Kind.REFUSED));
        assertEquals(2, peers(server, "refused"));
        assertEquals(0, peers(server, "unprotected"));
    }

    @Test
    void aRelayWithACaMustShowItsCertificate() throws IOException {
        var own = SelfSignedCertificate.in(folder, Instant.now());
        var other =
                SelfSignedCertificate.in(
                        Files.createDirectory(folder.resolve("other")), Instant.now());
        keys.put("culver.lmtp.relay-authority", own.certificate().toString());
        try (CulverServer server = Commands.serve(data(), keys)) {
            addForward();
            assertEquals(DEFERRED, deliver(server), "no STARTTLS");
            offerTls(other);
            assertEquals(DEFERRED, deliver(server), "another CA");
            offerTls(own);
            relay.reply("STARTTLS", () -> "554 Never");
            assertEquals(DEFERRED, deliver(server), "a refusal before TLS");
            assertEquals(List.of(), relay.accepted());

            relay.recover();
            assertEquals(DELIVERED, deliver(server));
            assertEquals(1, relay.accepted().size());
        }
    }

    /** The certificates of processes have other names than localhost. */
    @Test
    void aCertificateForAnotherNameIsRefusedEvenInAPrivateNetwork() throws IOException {
        CertificateAuthority.in(folder.resolve("ca"), Instant.now())
                .issue(folder.resolve("lmtp"), ProcessRole.MAILBOX, "");
        Path authority = folder.resolve("lmtp/authority.pem");
        var files =
                new CertificateFiles(
                        folder.resolve("lmtp/certificate.pem"), folder.resolve("lmtp/key.pem"));
        relay.offerTls(new ClientTls(authority, Optional.of(files)).get());
        var server =
                new RelayServer(
                        InetSocketAddress.createUnresolved("localhost", relay.address().getPort()),
                        Optional.of(new ClientTls(authority, Optional.empty())),
                        PrivateNetworks.loopback());
        var smtp = new SmtpRelay(server, Clock.systemUTC(), new SlowCalls(Clock.systemUTC()));
        MailException failure = assertThrows(MailException.class, smtp::connect);
        assertEquals(MailError.UNAVAILABLE, failure.error());
        assertTrue(failure.toString().contains("matching localhost"), failure.toString());
    }

    private void offerTls(SelfSignedCertificate pair) throws IOException {
        var files = new CertificateFiles(pair.certificate(), pair.key());
        relay.offerTls(new ClientTls(pair.certificate(), Optional.of(files)).get());
    }

    @Test
    void anUpgradedInstallationServesThemUntilItIsFinalized() throws IOException {
        beginUpgraded();
        String[] finalize = {"cluster", "finalize-upgrade", "--data=" + data()};
        try (CulverServer server = Commands.serve(data(), keys)) {
            eventually(() -> peers(server, "unprotected") == 1); // before any connection
            Commands.refuses("add its network to " + NETWORKS, finalize);
            addForward();

            assertEquals(DELIVERED, deliver(server));
            assertEquals(1, relay.accepted().size());
            assertTrue(greets(server, "127.0.0.1"));
            assertEquals(
                    List.of("mta 127.0.0.1 (all)", "relay 127.0.0.1 (all)"),
                    symptoms(server, Symptom.Kind.UNPROTECTED));
        }
        keys.put(NETWORKS, "127.0.0.1");
        try (CulverServer server = Commands.serve(data(), keys)) {
            Commands.run(0, finalize);

            assertEquals(DELIVERED, deliver(server));
            assertFalse(greets(server, "127.0.0.2"));
        }
    }

    private CulverServer start(String role, Map<String, Object> own) throws IOException {
        Map<String, Object> all = new HashMap<>(keys);
        all.put("culver.role", role);
        all.put("culver.data", folder.resolve(role.equals("mailbox") ? "data" : role).toString());
        all.putAll(own);
        return CulverServer.start(Settings.of(all));
    }

    @Test
    void aFrontEndFollowsTheUpgradeAndHoldsItUp() throws IOException {
        beginUpgraded();
        int mailbox = ReservedPort.next();
        int search = ReservedPort.next();
        keys.putAll(
                Map.of(
                        "culver.mailbox.port",
                        mailbox,
                        "culver.mailbox.target",
                        "127.0.0.1:" + mailbox,
                        "culver.search.port",
                        search,
                        "culver.search.target",
                        "127.0.0.1:" + search,
                        "culver.search.attachments",
                        false,
                        "culver.mailbox.successor-time",
                        "0s"));
        Map<String, Object> listed = Map.of(NETWORKS, "127.0.0.1");
        closers.add(start("search", listed));
        CulverServer node = closers.add(start("mailbox", listed));
        addForward();
        try (CulverServer lmtp = start("lmtp", Map.of())) {
            assertEquals(DELIVERED, deliver(lmtp));
            eventually(() -> obstacle(node).startsWith("relay 127.0.0.1 (lmtp "));
            assertEquals(
                    List.of("relay 127.0.0.1 (lmtp)"), symptoms(node, Symptom.Kind.UNPROTECTED));
        }
        CulverServer lmtp = closers.add(start("lmtp", listed));
        eventually(() -> obstacle(node).isEmpty());
        Commands.run(0, "cluster", "finalize-upgrade", "--data=" + data());

        eventually(() -> !greets(lmtp, "127.0.0.2"));
        try (CulverServer later =
                start("lmtp", Map.of("culver.data", folder.resolve("later").toString()))) {
            assertEquals(DEFERRED, deliver(later));
        }
        assertEquals(1, relay.accepted().size());
    }
}
