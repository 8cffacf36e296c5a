package io.culver.perf.sites;

import io.culver.mailbox.limits.HeartbeatLimits;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CqlTraffic;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.CulverCluster;
import io.culver.perf.server.SiteCluster;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * {@code perf/outage}: what the work of a busy hour costs a cluster after a restart, and after a
 * gap in the store's heartbeat. It does that work without pauses.
 */
public final class OutageProgram {
    private static final byte[] MESSAGE =
            "Subject: harbour\r\n\r\nThe ferry leaves at nine.\r\n"
                    .getBytes(StandardCharsets.US_ASCII);

    /** To one account in the busiest hour that {@code docs/reference/capacity.md} assumes. */
    private static final int DELIVERIES = 5;

    private static final List<String> SESSION =
            List.of(
                    "SELECT INBOX",
                    "FETCH * BODY[]",
                    "STORE * +FLAGS (\\Flagged)",
                    "STORE * +FLAGS (\\Answered)");

    /** Two mailbox nodes, and one process of each other role. */
    private static final CulverCluster.Size SIZE = new CulverCluster.Size(2, 1, 1, 1);

    private record Cost(CqlTraffic traffic, Duration mailboxes, Duration cassandra) {}

    private final CassandraProcess cassandra;
    private final CulverCluster cluster;
    private final SiteCluster site;
    private final List<String> accounts;

    private OutageProgram(
            CassandraProcess cassandra, CulverCluster cluster, SiteCluster site, int count) {
        this.cassandra = cassandra;
        this.cluster = cluster;
        this.site = site;
        accounts = IntStream.range(0, count).mapToObj(it -> "user" + it).toList();
    }

    /**
     * Measures.
     *
     * @param arguments the root of the project, an empty directory, and maybe the number of
     *     accounts and that of the messages in each
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        int accounts = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 1000;
        int messages = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 4096;
        CulverBuild build = CulverBuild.of(Path.of(arguments[0]));
        System.out.print(measure(build, Path.of(arguments[1]), accounts, messages));
    }

    static String measure(CulverBuild build, Path directory, int accounts, int messages)
            throws IOException, InterruptedException {
        try (CassandraProcess cassandra =
                CassandraNode.ring(1, _ -> NodeSetting.ofLongLife(CommitLogSync.BATCH))
                        .getFirst()) {
            var cluster =
                    new CulverCluster(
                            SIZE, directory, build, "", cassandra.contactPoint(), "outage");
            cluster.set("mailbox.swept-accounts-per-second", 0);
            try (var site = new SiteCluster(cluster)) {
                var program = new OutageProgram(cassandra, cluster, site, accounts);
                program.fill(messages);
                return program.after("a restart", Duration.ZERO)
                        + program.after("an outage", HeartbeatLimits.GAP);
            }
        }
    }

    /** Doubles INBOX until it has so many messages. The last delivery stores the outline. */
    private void fill(int messages) throws IOException, InterruptedException {
        site.addAccounts(accounts);
        deliverToAll();
        for (String account : accounts) {
            try (ImapClient client = site.logIn(account)) {
                client.command("SELECT INBOX").orThrow();
                for (int count = 1; count < messages; count *= 2) {
                    client.command("COPY 1:* INBOX").orThrow();
                }
            }
        }
        stopMailboxNodes(Duration.ZERO);
        deliverToAll();
    }

    /** One running node would keep the heartbeat going, so all are killed. */
    private void stopMailboxNodes(Duration stop) throws IOException, InterruptedException {
        for (ClusterNode node : cluster.mailboxes()) {
            node.kill();
        }
        Thread.sleep(stop);
        cluster.start();
    }

    private String after(String what, Duration stop) throws IOException, InterruptedException {
        stopMailboxNodes(stop);
        Cost begin = costSoFar();
        deliverToAll();
        Cost first = costSoFar();
        useAll();
        for (int i = 1; i < DELIVERIES; i++) {
            deliverToAll();
            useAll();
        }
        Cost hour = costSoFar();
        if (hasSkipped() != stop.isPositive()) {
            throw new IllegalStateException("the UIDs are not those after " + what);
        }
        return "- after %s, an account's first delivery: %s\n- its whole hour: %s\n"
                .formatted(what, perAccount(begin, first), perAccount(begin, hour));
    }

    private boolean hasSkipped() throws IOException {
        try (ImapClient client = site.logIn(accounts.getFirst())) {
            return client.command("STATUS INBOX (UIDNEXT)").orThrow().untagged().stream()
                    .anyMatch(it -> it.text().matches(".*UIDNEXT \\d{8,}.*"));
        }
    }

    private void deliverToAll() throws IOException {
        try (var client = new LmtpClient(site.lmtp())) {
            client.greet();
            for (String account : accounts) {
                String reply = client.deliver(account, MESSAGE);
                if (!reply.startsWith("250")) {
                    throw new IOException(reply);
                }
            }
        }
    }

    /** Each user reads the new message, and changes three of its flags. */
    private void useAll() throws IOException {
        for (String account : accounts) {
            try (ImapClient client = site.logIn(account)) {
                SESSION.forEach(it -> client.command(it).orThrow());
            }
        }
    }

    private Cost costSoFar() {
        Duration mailboxes =
                cluster.mailboxes().stream()
                        .map(ClusterNode::processorTime)
                        .reduce(Duration.ZERO, Duration::plus);
        return new Cost(cluster.proxy().traffic(), mailboxes, cassandra.processorTime());
    }

    private String perAccount(Cost before, Cost after) {
        double count = accounts.size();
        CqlTraffic traffic = after.traffic.since(before.traffic);
        return String.format(
                Locale.ROOT,
                "%.1f statements; processor time: mailbox nodes %.0f ms, Cassandra %.0f ms (in all: %s)",
                (traffic.total().statements() - traffic.ofNodes().statements()) / count,
                after.mailboxes.minus(before.mailboxes).toMillis() / count,
                after.cassandra.minus(before.cassandra).toMillis() / count,
                traffic.text());
    }
}
