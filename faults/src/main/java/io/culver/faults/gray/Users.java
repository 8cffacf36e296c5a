package io.culver.faults.gray;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.sieve.ActivateScript;
import io.culver.node.admin.sieve.PutScript;
import io.culver.node.feature.bucket.MoveObjects;
import io.culver.node.feature.webhook.AddReceiver;
import io.culver.node.feature.webhook.ReceiverAddress;
import io.culver.node.feature.webhook.ReceiverName;
import io.culver.perf.jmap.JmapClient;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The accounts of a gray storm, and their clients. Thread-safe. */
final class Users {
    /** A prime, so that each user does each kind of work. */
    static final int COUNT = 23;

    /** More than are read while a node keeps old mail in its cache. */
    private static final int OLD_MESSAGES = 61;

    private static final int OLD_OCTETS = 40_000;
    private static final String ARCHIVE = "archive@example.org";
    private static final String FORWARDER = "forwarder@example.org";

    private final GrayCluster cluster;
    private final Map<String, LongAdder> acknowledged = new ConcurrentHashMap<>();
    private final AtomicInteger oldReads = new AtomicInteger();

    Users(GrayCluster cluster) {
        this.cluster = cluster;
    }

    /** Who does this work in a turn. */
    static String nameOf(Work work, int turn) {
        return switch (work) {
            case POLL, DELIVERY, JMAP, POP3, SEARCH, IDLE -> "user" + turn % COUNT + "@example.org";
            case OLD_MAIL -> ARCHIVE;
            case LDAP_LOGIN -> Outside.LDAP_USER;
            case REDIRECT -> FORWARDER;
        };
    }

    /** Adds the accounts, the old mail, the filter and the webhook. */
    void prepare() throws IOException {
        try (AdministrationClient client =
                cluster.administration(GrayCluster.MAILBOXES.getFirst())) {
            Stream.concat(
                            IntStream.range(0, COUNT).mapToObj(it -> nameOf(Work.POLL, it)),
                            Stream.of(ARCHIVE, FORWARDER))
                    .forEach(it ->
                            client.addAccount(new LoginName(it), Secret.of(GrayCluster.PASSWORD)));
            try (ImapClient imap = open(ARCHIVE)) {
                for (int i = 0; i < OLD_MESSAGES; i++) {
                    imap.append("INBOX", message(OLD_OCTETS)).orThrow();
                }
            }
            client.operations().follow(new MoveObjects(List.of()), _ -> {});
            var script = new ScriptName("forward");
            client.run(
                    new PutScript(
                            new LoginName(FORWARDER),
                            script,
                            new ScriptText("redirect \"far@example.com\";"),
                            Optional.empty()));
            client.run(new ActivateScript(new LoginName(FORWARDER), script, Optional.empty()));
            var webhook =
                    new ReceiverAddress(
                            "http://" + cluster.outside().address("webhook") + "/events");
            client.run(
                    new AddReceiver(
                            new ReceiverName("storm"),
                            Optional.empty(),
                            List.of(),
                            Optional.of(webhook)));
        }
        for (int i = 0; i < COUNT; i++) {
            run(Work.DELIVERY, nameOf(Work.DELIVERY, i));
            run(Work.SEARCH, nameOf(Work.SEARCH, i));
        }
    }

    /** Fails unless all responses are positive. */
    void run(Work work, String user) throws IOException {
        switch (work) {
            case POLL, LDAP_LOGIN -> imap(user, "UID FETCH * (FLAGS ENVELOPE)");
            case SEARCH -> imap(user, "SEARCH BODY news");
            // Not in order, or the node would read ahead.
            case OLD_MAIL ->
                    imap(
                            user,
                            "FETCH "
                                    + (1 + oldReads.addAndGet(17) % OLD_MESSAGES)
                                    + " BODY.PEEK[]");
            case DELIVERY, REDIRECT -> deliver(user);
            case JMAP ->
                    new JmapClient(
                                    cluster.address("jmap"),
                                    user,
                                    GrayCluster.PASSWORD,
                                    ImapClient.TIMEOUT)
                            .require("Email/query limit: 5");
            case POP3 -> pop3(user);
            case IDLE -> idle(user);
        }
    }

    private ImapClient open(String user) {
        ImapClient imap = ImapClient.connect(cluster.address(GrayCluster.IMAP));
        try {
            imap.read();
            imap.login(user, GrayCluster.PASSWORD).orThrow();
            imap.command("SELECT INBOX").orThrow();
            return imap;
        } catch (RuntimeException | AssertionError failure) {
            imap.close();
            throw failure;
        }
    }

    private void imap(String user, String command) {
        try (ImapClient imap = open(user)) {
            imap.command(command).orThrow();
        }
    }

    private void pop3(String user) throws IOException {
        try (Pop3Client pop3 = Pop3Client.connect(cluster.address("pop3"))) {
            pop3.logIn(user, GrayCluster.PASSWORD).lines("UIDL");
            pop3.command("QUIT");
        }
    }

    private void idle(String user) throws IOException {
        try (ImapClient imap = open(user)) {
            imap.idle();
            deliver(user);
            ResponseLine line = imap.read();
            while (!line.text().contains("EXISTS")) {
                line = imap.read();
            }
        }
    }

    private void deliver(String user) throws IOException {
        try (var lmtp = new LmtpClient(cluster.address(GrayCluster.LMTP))) {
            lmtp.greet();
            String reply = lmtp.deliver(user, message(2_000));
            if (!reply.startsWith("250")) {
                throw new IOException(reply);
            }
            acknowledged.computeIfAbsent(user, _ -> new LongAdder()).increment();
        }
    }

    private static byte[] message(int octets) {
        var body = new byte[octets * 3 / 4];
        UUID id = UUID.randomUUID();
        new Random(id.getLeastSignificantBits()).nextBytes(body);
        return "From: shop@example.com\r\nSubject: news\r\nMessage-ID: <%s@example.com>\r\n\r\nThe news\r\n%s\r\n"
                .formatted(id, Base64.getMimeEncoder().encodeToString(body))
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** How many messages the inboxes have fewer than were acknowledged. */
    long missing() {
        long missing = 0;
        for (int i = 0; i < COUNT; i++) {
            String user = nameOf(Work.DELIVERY, i);
            try (ImapClient imap = open(user)) {
                var stored = new LongAdder();
                var _ = imap.command("FETCH 1:* UID", _ -> stored.increment());
                missing +=
                        Math.max(
                                0,
                                acknowledged.getOrDefault(user, new LongAdder()).sum()
                                        - stored.sum());
            }
        }
        return missing;
    }

    long acknowledged() {
        return acknowledged.values().stream().mapToLong(LongAdder::sum).sum();
    }
}
