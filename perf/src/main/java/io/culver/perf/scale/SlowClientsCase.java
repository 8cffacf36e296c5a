package io.culver.perf.scale;

import io.culver.perf.day.Figures;
import io.culver.perf.server.CulverCluster;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Slow phones fill a front end that has the chart's heap. A fast client and the usual load must not
 * notice.
 */
final class SlowClientsCase {
    private static final int HEAP_MEBIBYTES = 1024;
    private static final int CLIENTS_OF_ACCOUNT = 95;

    private final Trial trial;
    private final CulverCluster cluster;
    private final InetSocketAddress frontEnd;
    private final byte[] message = SlowCrowd.photo();

    private SlowClientsCase(Trial trial, CulverCluster cluster) {
        this.trial = trial;
        this.cluster = cluster;
        frontEnd = cluster.imap().getFirst();
    }

    static void run(Trial trial) throws Exception {
        CulverCluster cluster = trial.cluster(new CulverCluster.Size(1, 0, 1, 1));
        cluster.frontEnds().getFirst().setHeap(HEAP_MEBIBYTES);
        cluster.mailboxes().getFirst().setHeap(HEAP_MEBIBYTES);
        cluster.set("limits.connections-per-user-and-address", 100);
        cluster.start();
        new SlowClientsCase(trial, cluster).run();
    }

    private static String login(int client) {
        return "phone" + client / CLIENTS_OF_ACCOUNT + "@example.org";
    }

    private void run() throws Exception {
        int downloads = trial.size(3_000, 300);
        List<String> logins =
                Stream.concat(
                                Stream.of("fast@example.org"),
                                IntStream.range(0, downloads)
                                        .mapToObj(SlowClientsCase::login)
                                        .distinct())
                        .toList();
        Accounts.add(cluster, logins);
        trial.forEach("storing the message", logins.size(), it -> store(logins.get(it)));
        TrialLoad people = TrialLoad.connect(trial, cluster, trial.accounts(100, 20));
        var _ = people.usual(trial.size(50, 20));
        try (ImapClient fast = Accounts.selecting(logins.getFirst(), frontEnd)) {
            trial.findings()
                    .note(
                            "a fast download alone, MB/s",
                            DoubleStream.generate(() -> rateOfDownload(fast))
                                    .limit(10)
                                    .max()
                                    .orElseThrow());
            try (var crowd = new SlowCrowd()) {
                trial.forEach(
                        "connecting", downloads, it -> crowd.add(login(it), frontEnd, "INBOX"));
                crowd.download();
                judge("downloads", crowd, people, fast);
            }
            try (var crowd = new SlowCrowd()) {
                trial.await(
                        "the downloads have ended",
                        () -> metric("culver_transfer_memory_bytes") == 0);
                trial.forEach(
                        "connecting",
                        trial.size(1_000, 100),
                        it -> crowd.add(login(3 * it), frontEnd, "INBOX"));
                crowd.upload(message.length);
                judge("uploads", crowd, people, fast);
            }
        }
        people.finish();
    }

    private void store(String login) {
        try (ImapClient client = Accounts.selecting(login, frontEnd)) {
            client.append("INBOX", message).orThrow();
        }
    }

    private double rateOfDownload(ImapClient client) {
        long start = System.nanoTime();
        client.command("FETCH 1 BODY.PEEK[]").orThrow();
        return message.length * 1e3 / (System.nanoTime() - start);
    }

    private double metric(String name) throws IOException {
        return cluster.frontEnds().getFirst().metrics().sum(name);
    }

    private void judge(String kind, SlowCrowd crowd, TrialLoad people, ImapClient fast)
            throws IOException, InterruptedException {
        Findings findings = trial.findings();
        people.mark("slow " + kind);
        Figures first = people.measure("slow " + kind + " begin", trial.seconds(20, 8));
        long before = crowd.octets();
        Figures during = people.measure("slow " + kind, trial.seconds(20, 4));
        findings.note(
                kind + ": all together, MB/s",
                (crowd.octets() - before) * 1e3 / during.length().toNanos());
        findings.note(kind + ": a fast download, MB/s", rateOfDownload(fast));
        fast.append("INBOX", message).orThrow();
        findings.none(kind + ": cut off or refused", crowd.cutOff());
        people.judgeFailures(
                kind + ": the people's commands refused or unanswered", first.beside(during));
        findings.note(kind + ": the people's p99, ms", during.all().percentile(99));
        findings.note(
                kind + ": the front end's leases, MiB",
                metric("culver_transfer_memory_bytes") / (1 << 20));
        double direct =
                cluster.frontEnds()
                        .getFirst()
                        .metrics()
                        .sums("jvm_buffer_memory_used_bytes", "id")
                        .getOrDefault("direct", Double.NaN);
        findings.atMost(
                kind + ": its direct memory, MiB", direct / (1 << 20), HEAP_MEBIBYTES / 2.0);
    }
}
