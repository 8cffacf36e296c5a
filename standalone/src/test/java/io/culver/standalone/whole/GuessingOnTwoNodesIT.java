package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.admin.attention.AttentionTopic.Alarm;
import io.culver.node.admin.attention.ListAlarms;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.Eventually;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Postfix;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.Counter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Passwords by IMAP and through Postfix, for users of OpenLDAP and local ones, on two nodes. */
@Proof
@Timeout(900)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GuessingOnTwoNodesIT {
    private static final String PASSWORD = "correct horse";
    private static final String WEBMAIL = "127.0.0.1";
    private static final String HOME = "127.0.1.1";
    private static final String ATTACKER = "127.0.2.1";
    private static final List<String> SOURCES = List.of("local", "ldap");
    private static final List<String> NAMES = List.of("ada", "bob", "cy", "dee", "eve");

    private final List<Integer> ports = List.of(ReservedPort.next(), ReservedPort.next());
    private final List<AutoCloseable> started = new ArrayList<>();
    private final List<CulverServer> nodes = new ArrayList<>();
    private final int imap = ReservedPort.next();
    private PostfixPage page;
    private AdministrationClient operator;

    private enum Result {
        ACCEPTED,
        WRONG,
        UNCHECKED
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        page = new PostfixPage(folder);
        OpenLdap ldap = keep(new OpenLdap(folder.resolve("ldap")));
        for (String name : NAMES) {
            ldap.addUser(user(name, "ldap"), PASSWORD);
        }
        for (int port : ports) {
            nodes.add(keep(CulverServer.start(Settings.of(keys(folder, "mailbox", port, ldap)))));
        }
        Postfix postfix = keep(page.startPostfix(keep(new SmtpSink(0))));
        List<CulverServer> all = new ArrayList<>(nodes);
        all.add(
                keep(
                        CulverServer.start(
                                Settings.of(
                                        keys(folder, "frontend-imap", ports.getFirst(), ldap)))));
        all.add(keep(page.startCulver(postfix, keys(folder, "lmtp", ports.getFirst(), ldap))));
        for (CulverServer each : all) {
            each.awaitMailboxNode();
            var routed = each.meters().get("culver_route_nodes").tag("service", "mailbox").gauge();
            Eventually.eventually(() -> routed.value() == ports.size());
        }
        operator = keep(AdministrationClient.open(folder.resolve("mailbox" + ports.getFirst())));
        NAMES.forEach(
                it -> operator.addAccount(new LoginName(user(it, "local")), Secret.of(PASSWORD)));
        postfix.connect().close();
    }

    private <T extends AutoCloseable> T keep(T part) {
        started.add(part);
        return part;
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : started.reversed()) {
            each.close();
        }
    }

    private static String user(String name, String source) {
        return name + "." + source + "@example.org";
    }

    private Map<String, Object> keys(Path folder, String role, int port, OpenLdap ldap) {
        InetSocketAddress cassandra = CassandraNode.shared().contactPoint();
        Map<String, Object> all = new HashMap<>();
        all.put("culver.role", role);
        all.put("culver.warm-up", false);
        all.put("culver.store", "cassandra");
        all.put(
                "culver.cassandra.contact-points",
                cassandra.getHostString() + ":" + cassandra.getPort());
        all.put("culver.cassandra.keyspace", "guessing");
        all.put("culver.data", folder.resolve(role + port).toString());
        all.put("culver.imap.port", imap);
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.mailbox.port", port);
        all.put("culver.mailbox.join-time", "0s");
        all.put(
                "culver.mailbox.target",
                "127.0.0.1:" + ports.getFirst() + ",127.0.0.1:" + ports.getLast());
        all.put("culver.search.target", "127.0.0.1:" + ReservedPort.next());
        all.put("culver.ldap.servers", ldap.address());
        all.put("culver.ldap.add-accounts", true);
        all.put("culver.ldap.start-tls", false);
        all.put("culver.ldap.base", OpenLdap.BASE);
        all.put("culver.limits.trusted-networks", WEBMAIL);
        all.put("culver.limits.login-delay", "1ms");
        all.put("culver.limits.guesses-per-address", 1_000);
        return all;
    }

    private static Socket connect(String from, int port) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.ofLiteral(from), 0);
    }

    private Result byImap(String from, String user, String password) {
        try (ImapClient client = ImapClient.over(connect(from, imap))) {
            client.read();
            return result(client.login(user, password).status(), "OK", "NO [AUTHENTICATIONFAILED]");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private Result byPostfix(String from, String user, String password) throws IOException {
        try (var client = new LmtpClient(connect(from, page.submission))) {
            client.play("S: 220\nC: STARTTLS\nS: 220");
            client.encrypt();
            client.send("EHLO client.example.org\r\n");
            while (client.reply().startsWith("250-")) {}
            byte[] plain = ("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8);
            client.send("AUTH PLAIN " + Base64.getEncoder().encodeToString(plain) + "\r\n");
            String reply = client.reply();
            return reply.contains("Too many") ? Result.UNCHECKED : result(reply, "235", "535");
        }
    }

    private static Result result(String reply, String accepted, String wrong) {
        if (reply.startsWith(accepted)) {
            return Result.ACCEPTED;
        }
        return reply.startsWith(wrong) ? Result.WRONG : Result.UNCHECKED;
    }

    /** The two protocols take turns. */
    private Result logIn(int turn, String from, String user, String password) throws IOException {
        return turn % 2 == 0 ? byImap(from, user, password) : byPostfix(from, user, password);
    }

    private double alarms(String name) {
        return nodes.stream()
                .map(it -> it.meters().counter("culver_alarms_total", "alarm", name))
                .mapToDouble(Counter::count)
                .sum();
    }

    @Test
    void guessesFromATrustedAddressStopOnlyTheirUserThere() throws IOException {
        for (String source : SOURCES) {
            String ada = user("ada", source);
            long began = System.nanoTime();
            int checked = 0;
            while (checked < 30
                    && logIn(checked, WEBMAIL, ada, "guess " + checked) == Result.WRONG) {
                checked++;
                Result own = logIn(checked, WEBMAIL, ada, PASSWORD);
                assertTrue(own == Result.ACCEPTED || checked >= 10, own + " after " + checked);
            }
            long minutes = Duration.ofNanos(System.nanoTime() - began).toMinutes();
            assertTrue(checked >= 10 && checked <= 10 + minutes, "checked: " + checked);
            for (int turn = 0; turn < 2; turn++) {
                assertEquals(Result.ACCEPTED, logIn(turn, HOME, ada, PASSWORD));
                assertEquals(Result.ACCEPTED, logIn(turn, WEBMAIL, user("bob", source), PASSWORD));
            }
        }
        assertEquals(SOURCES.size(), alarms("trusted-guesses"));
    }

    /** The users belong to both nodes, and neither protocol fails for enough of them by itself. */
    @Test
    void loginsAfterStuffingRaiseAlarmsUnlessTheNetworkIsKnown() throws IOException {
        for (String source : SOURCES) {
            assertEquals(Result.ACCEPTED, byImap(ATTACKER, user("eve", source), PASSWORD));
        }
        for (int i = 0; i < 30; i++) {
            assertEquals(Result.WRONG, logIn(i, ATTACKER, user("user" + i, "ldap"), "leaked " + i));
        }
        assertEquals(1, alarms("many-accounts"));

        List<String> taken = new ArrayList<>();
        for (String source : SOURCES) {
            assertEquals(Result.ACCEPTED, byPostfix(ATTACKER, user("eve", source), PASSWORD));
            assertEquals(Result.ACCEPTED, byImap(ATTACKER, user("cy", source), PASSWORD));
            assertEquals(Result.ACCEPTED, byPostfix(ATTACKER, user("dee", source), PASSWORD));
            taken.addAll(List.of(user("cy", source), user("dee", source)));
        }
        Eventually.eventually(() -> listed().size() >= taken.size());
        assertEquals(
                taken.stream().map(it -> it + " " + ATTACKER + " true").sorted().toList(),
                listed().stream()
                        .map(it ->
                                it.account()
                                        + " "
                                        + it.address().orElseThrow()
                                        + " "
                                        + it.failedUsers().isPresent())
                        .sorted()
                        .toList());
    }

    private List<Alarm> listed() {
        return operator.run(new ListAlarms(Optional.empty(), Optional.empty())).alarms();
    }
}
