package io.culver.standalone.whole;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.accounts.source.Leavers;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.account.DisableAccount;
import io.culver.node.admin.cluster.ShowCluster;
import io.culver.node.admin.mailbox.ListMailboxes;
import io.culver.node.admin.sieve.ActivateScript;
import io.culver.node.admin.sieve.ConfirmAccount;
import io.culver.node.admin.sieve.PutScript;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Postfix;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.SmtpSink;
import io.culver.testkit.proof.Proof;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The limit and the pause of filters, on two mailbox nodes with the default settings. A real
 * Postfix delivers the mail, and relays what the filters send.
 */
@Proof
@Timeout(900)
class FilterSendingIT {
    private static final String ADA = "ada@example.org";

    private static final String BY_DETAIL =
            """
            require ["envelope", "subaddress", "variables"];
            if envelope :detail :matches "to" "?*" {
              redirect "a${0}@example.net"; redirect "b${0}@example.net";
              redirect "c${0}@example.net"; redirect "d${0}@example.net";
            } else {
              redirect "home@example.net";
            }
            """;

    private final List<Integer> ports = List.of(ReservedPort.next(), ReservedPort.next());
    private final int lmtp = ReservedPort.next();

    private final Map<String, Object> more = new HashMap<>();

    @TempDir private Path folder;

    private Postfix postfix(SmtpSink outside) throws IOException, InterruptedException {
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        String commands =
                "postconf -F '*/*/chroot=n'; postconf virtual_mailbox_domains=example.org virtual_transport=lmtp:inet:127.0.0.1:"
                        + lmtp;
        return new Postfix(Files.createDirectory(folder.resolve("postfix")), commands, outside);
    }

    private CulverServer start(String role, int port, Postfix relay) throws Exception {
        InetSocketAddress cassandra = CassandraNode.shared().contactPoint();
        Map<String, Object> all = new HashMap<>();
        all.put("culver.role", role);
        all.put("culver.warm-up", false);
        all.put("culver.store", "cassandra");
        all.put(
                "culver.cassandra.contact-points",
                cassandra.getHostString() + ":" + cassandra.getPort());
        all.put("culver.cassandra.keyspace", "filter_sending");
        all.put("culver.data", folder.resolve(role + port).toString());
        all.put("culver.lmtp.port", lmtp);
        all.put("culver.lmtp.relay", "127.0.0.1:" + relay.port());
        all.put("culver.mailbox.port", port);
        all.put("culver.mailbox.join-time", "0s");
        all.put(
                "culver.mailbox.target",
                "127.0.0.1:" + ports.getFirst() + ",127.0.0.1:" + ports.getLast());
        all.put("culver.search.target", "127.0.0.1:" + ReservedPort.next());
        all.putAll(more);
        return CulverServer.start(Settings.of(all));
    }

    private AdministrationClient administration(int node) {
        return AdministrationClient.open(folder.resolve("mailbox" + ports.get(node)));
    }

    /** Sends one message to all, and waits until Postfix has passed on all that it causes. */
    private static void send(Postfix postfix, Stream<String> recipients) throws IOException {
        try (LmtpClient client = postfix.connect()) {
            client.play("C: MAIL FROM:<shop@example.com>\nS: 250");
            for (String it : recipients.toList()) {
                client.play("C: RCPT TO:<" + it + ">\nS: 250");
            }
            client.play("C: DATA\nS: 354");
            assertTrue(
                    client.sendMessage(
                                    "Subject: offer\r\n\r\nText\r\n"
                                            .getBytes(StandardCharsets.US_ASCII))
                            .startsWith("250"));
        }
        eventually(postfix::isIdle);
        eventually(postfix::isIdle); // a forward may have entered a queue that was read already
    }

    private static void sendToDetails(Postfix postfix, int from, int to) throws IOException {
        for (int i = from; i < to; i += 5) {
            send(postfix, IntStream.range(i, i + 5).mapToObj(it -> "ada+" + it + "@example.org"));
        }
    }

    private static long inbox(AdministrationClient client) {
        var list = new ListMailboxes(new LoginName(ADA), Optional.empty(), Optional.empty());
        return client.run(list).mailboxes().stream()
                .filter(it -> it.name().isInbox())
                .findAny()
                .orElseThrow()
                .messages();
    }

    private static double permits(CulverServer node) {
        return node.meters().find("rpc_seconds").timers().stream()
                .filter(it -> String.valueOf(it.getId().getTag("method")).contains("PermitSending"))
                .mapToLong(Timer::count)
                .sum();
    }

    @Test
    void bothNodesKeepOneLimitAndOnePause() throws Exception {
        assumeTrue(Postfix.isUsable(), "postfix is not installed, or this user is not root");
        try (var outside = new SmtpSink(0);
                Postfix postfix = postfix(outside);
                CulverServer first = start("mailbox", ports.getFirst(), postfix);
                CulverServer second = start("mailbox", ports.getLast(), postfix);
                CulverServer _ = start("lmtp", ports.getFirst(), postfix)) {
            addAda();
            sendToDetails(postfix, 0, 25);
            assertEquals(100, outside.accepted().size());

            int other = permits(first) > permits(second) ? 1 : 0;
            try (AdministrationClient client = administration(other)) {
                pauseAndConfirm(client, postfix, outside);

                (other == 0 ? second : first).close();
                sendToDetails(postfix, 25, 55);
                assertEquals(200 + 1, outside.accepted().size());
                assertEquals(
                        1 + 5 + 1,
                        inbox(client),
                        "the paused one, those beyond the limit, and a notice");
                CulverServer survivor = other == 0 ? first : second;
                assertTrue(
                        survivor.meters()
                                        .counter(
                                                "culver_limit_hits_total",
                                                "limit",
                                                "filter-addresses")
                                        .count()
                                >= 20);

                send(postfix, Stream.of(ADA));
                assertEquals(200 + 2, outside.accepted().size());
            }
            assertEquals(List.of(), postfix.logged("status=bounced"));
        }
    }

    @Test
    void bothNodesPauseTheForwardOfAUserWhoHasLeftLdap() throws Exception {
        assumeTrue(Postfix.isUsable(), "postfix is not installed, or this user is not root");
        try (var ldap = new OpenLdap(folder.resolve("ldap"))) {
            more.put("culver.cassandra.keyspace", "leavers_sending");
            more.put("culver.ldap.servers", ldap.address());
            more.put("culver.ldap.start-tls", false);
            more.put("culver.ldap.base", OpenLdap.BASE);
            ldap.addUser(ADA, "right");
            try (var outside = new SmtpSink(0);
                    Postfix postfix = postfix(outside);
                    CulverServer first = start("mailbox", ports.getFirst(), postfix);
                    CulverServer second = start("mailbox", ports.getLast(), postfix);
                    CulverServer _ = start("lmtp", ports.getFirst(), postfix)) {
                addAda();
                run(0, "account password " + ADA + " --none");
                send(postfix, Stream.of(ADA));
                assertEquals(1, outside.accepted().size());
                int other = permits(first) > permits(second) ? 1 : 0;

                ldap.change("dn: " + OpenLdap.user(ADA), "changetype: delete");
                int sent = sendUntilKept(postfix, outside);
                ldap.stop();
                (other == 0 ? second : first).close();
                send(postfix, Stream.of(ADA));
                assertEquals(sent, outside.accepted().size(), "the other node, while LDAP is away");
                try (AdministrationClient client = administration(other)) {
                    assertEquals(2, inbox(client));
                }

                run(other, "account confirm " + ADA);
                send(postfix, Stream.of(ADA));
                assertEquals(sent + 1, outside.accepted().size());
                assertEquals(List.of(), postfix.logged("status=bounced"));
            }
        }
    }

    /** No command makes the node ask the directory. Returns the number of all forwards. */
    private static int sendUntilKept(Postfix postfix, SmtpSink outside) throws IOException {
        long end = System.nanoTime() + Leavers.KEPT.multipliedBy(2).toNanos();
        while (true) {
            int before = outside.accepted().size();
            send(postfix, Stream.of(ADA));
            if (outside.accepted().size() == before) {
                return before;
            }
            assertTrue(System.nanoTime() - end < 0, "the forward still works");
            LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
        }
    }

    private void run(int node, String command) {
        Path data = folder.resolve("mailbox" + ports.get(node));
        Commands.run(0, (command + " --data=" + data).split(" ", -1));
    }

    private void addAda() {
        var ada = new LoginName(ADA);
        var name = new ScriptName("main");
        try (AdministrationClient client = administration(0)) {
            eventually(() -> readyNodes(client) == 2);
            client.addAccount(ada, Secret.of("right"));
            client.run(new PutScript(ada, name, new ScriptText(BY_DETAIL), Optional.empty()));
            client.run(new ActivateScript(ada, name, Optional.empty()));
        }
    }

    private static long readyNodes(AdministrationClient client) {
        return client.run(new ShowCluster()).mailboxNodes().stream()
                .filter(it -> it.weight() == 100)
                .count();
    }

    /** By commands at the node that does not have the account. */
    private static void pauseAndConfirm(
            AdministrationClient client, Postfix postfix, SmtpSink outside) throws IOException {
        client.run(new DisableAccount(new LoginName(ADA)));
        send(postfix, Stream.of(ADA));
        assertEquals(100, outside.accepted().size());
        assertEquals(1, inbox(client));

        client.run(new ConfirmAccount(new LoginName(ADA), Optional.empty(), false));
        send(postfix, Stream.of(ADA));
        assertEquals(100 + 1, outside.accepted().size());
    }
}
