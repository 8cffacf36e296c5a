package io.culver.perf.scale;

import io.culver.model.LoginName;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.feature.bucket.AdoptBuckets;
import io.culver.node.feature.bucket.MoveObjects;
import io.culver.node.feature.bucket.ReturnObjects;
import io.culver.node.feature.bucket.ShowObjects;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.perf.day.Figures;
import io.culver.perf.day.Login;
import io.culver.perf.day.People;
import io.culver.perf.server.CulverCluster;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.bucket.S3Process;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.Management;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The case {@code objects}: old mail moves from three Cassandra nodes to a real S3 server while
 * people work.
 */
final class ObjectsCase {
    private static final int REPLICAS = 3;
    private static final double MEGABYTE = 1e6;

    /** An uncompressed meta, and a message's share of state, log and labels. */
    private static final long META_OCTETS = 2_500;

    private static final long OTHER_OCTETS = 300;

    /** How far the disks may exceed what is calculated. */
    private static final double TOLERANCE = 1.2;

    private final Trial trial;
    private final Findings findings;
    private final List<CassandraProcess> ring;
    private final S3Process bucket;
    private final CulverCluster cluster;
    private final OldMail mail = new OldMail();
    private final int accounts;
    private final int each;

    private ObjectsCase(Trial trial) throws IOException {
        this.trial = trial;
        findings = trial.findings();
        accounts = trial.accounts(100, 4);
        each = trial.size(2_000, 500);
        trial.step("starting Cassandra and the bucket");
        ring =
                CassandraNode.ring(
                        REPLICAS,
                        _ -> NodeSetting.ofLongLife(CommitLogSync.BATCH).managed(List.of()));
        ring.forEach(trial::own);
        bucket = trial.own(S3Process.hasSeaweedFs() ? S3Process.seaweedFs() : S3Process.s3proxy());
        findings.note("the bucket", S3Process.hasSeaweedFs() ? "SeaweedFS" : "S3Proxy");
        cluster = trial.cluster(new CulverCluster.Size(1, 1, 1, 1));
    }

    static void run(Trial trial) throws Exception {
        new ObjectsCase(trial).run();
    }

    private void run() throws Exception {
        start();
        try (AdministrationClient administration = cluster.administration()) {
            var operations = new OperationsClient(administration.channel());
            operations.run(new AdoptBuckets());
            operations.follow(new ReturnObjects(), _ -> {}); // so that rounds move nothing yet
            fill();
            findings.note("download of one mailbox before, messages/s", download());
            findings.note("Cassandra before, MB", cassandra("flush"));
            move(operations);
            findings.note("download of one mailbox afterwards, messages/s", download());
            measureDisks();
            trial.step("reading all mail");
            long differences =
                    Accounts.logins(accounts).stream()
                            .limit(Math.max(1, accounts / 10))
                            .mapToLong(it ->
                                    new OperationsClient(administration.channel())
                                            .run(
                                                    new VerifyAccounts(
                                                            Optional.of(new LoginName(it)),
                                                            false,
                                                            true))
                                            .differences())
                            .sum();
            findings.none(
                    "messages in a tenth of the accounts that differ from their SHA-256",
                    differences);
        }
    }

    private void start() throws IOException, InterruptedException {
        cluster.set(
                "cassandra.contact-points",
                ring.getFirst().address() + ":" + ring.getFirst().contactPoint().getPort());
        cluster.set("cassandra.replication-factor", REPLICAS);
        cluster.set("search.copies", "never");
        bucket.settings("objects").forEach(cluster::set);
        Map.of(
                        "delete-rows",
                        true,
                        "single-copy",
                        true,
                        "settle",
                        "0s",
                        "delete-after",
                        "0s",
                        "mebibytes-per-second",
                        Trial.isLargeMachine() ? 64 : 8)
                .forEach((key, value) -> cluster.set("objects." + key, value));
        // Only the second compiler uses the processor's instructions for AES and SHA-256.
        cluster.mailboxes().getFirst().setJavaOptions("");
        cluster.start();
    }

    private void fill() throws Exception {
        Accounts.add(cluster, Accounts.logins(accounts));
        var turns = new Semaphore(2);
        trial.forEach(
                "filling and indexing accounts",
                accounts,
                number -> {
                    turns.acquire();
                    try (ImapClient client =
                            Accounts.selecting(Accounts.login(number), cluster.imap().getFirst())) {
                        mail.append(client, number, each);
                        client.command("SEARCH TEXT harbour").orThrow();
                    } finally {
                        turns.release();
                    }
                });
        findings.note(
                "messages; MB; compressed, MB",
                String.format(
                        Locale.ROOT,
                        "%d; %.0f; %.0f",
                        messages(),
                        (double) mail.octets() / MEGABYTE,
                        (double) mail.compressed() / MEGABYTE));
    }

    private long messages() {
        return (long) accounts * each;
    }

    /** The best of three mailboxes, none of which is in memory. */
    private double download() {
        double best = 0;
        for (int number = 0; number < 3; number++) {
            try (ImapClient client =
                    Accounts.selecting(Accounts.login(number), cluster.imap().getFirst())) {
                long begin = System.nanoTime();
                var _ = client.command("FETCH 1:" + each + " BODY.PEEK[]", _ -> {});
                best = Math.max(best, each * 1e9 / (double) (System.nanoTime() - begin));
            }
        }
        return best;
    }

    /** The usual times are measured before and afterwards, as a machine's speed drifts. */
    private void move(OperationsClient operations) throws InterruptedException {
        List<Login> logins =
                Accounts.logins(accounts).stream()
                        .map(it -> new Login(it, Accounts.PASSWORD))
                        .toList();
        TrialLoad load = TrialLoad.connect(trial, TrialLoad.servers(cluster), People.of(logins, 1));
        load.pace(Trial.isLargeMachine() ? 100 : 30);
        trial.pass("warming up", trial.seconds(40, 3));
        Figures before = load.measure("the usual load", trial.seconds(60, 5));
        load.mark("moving");
        Figures begin = load.day().figures();
        operations.follow(
                new MoveObjects(List.of()),
                it -> trial.step("moving, " + (messages() - it.freed()) + " to go"));
        Figures during = load.day().figures().since(begin);
        load.mark("moved");
        Figures after = load.measure("the load afterwards", trial.seconds(60, 5));
        findings.atLeast(
                "moved messages",
                (double)
                        operations
                                .run(new ShowObjects(List.of(), false))
                                .mail()
                                .getLast()
                                .messages(),
                (double) messages());
        findings.note(
                "moved, messages/s",
                (double) messages() * 1e3 / (double) during.length().toMillis());
        load.judgeFailures("refused or unanswered", during);
        findings.note(
                "median before; during; afterwards, ms", percentiles(50, before, during, after));
        findings.note("p99 before; during; afterwards, ms", percentiles(99, before, during, after));
        findings.timeAtMost(
                "p99 while moving, ms",
                during.all().percentile(99),
                1.5 * before.all().plus(after.all()).percentile(99));
        load.finish();
    }

    private static String percentiles(double percent, Figures... all) {
        return Stream.of(all)
                .map(it -> String.format(Locale.ROOT, "%.1f", it.all().percentile(percent)))
                .collect(Collectors.joining("; "));
    }

    private void measureDisks() throws IOException, InterruptedException {
        findings.note("Cassandra after the move, MB", cassandra("flush"));
        double calculated =
                (double) (REPLICAS * messages() * (META_OCTETS + OTHER_OCTETS)) / MEGABYTE;
        findings.note("Cassandra as calculated, MB", calculated);
        findings.atMost(
                "Cassandra after `garbagecollect -g CELL`, MB",
                cassandra("garbagecollect -g CELL"),
                TOLERANCE * calculated);
        calculated = (double) (mail.compressed() + messages() * META_OCTETS) / MEGABYTE;
        findings.note("the bucket as calculated, MB", calculated);
        findings.atMost("the bucket's disk, MB", megabytes(bucket.data()), TOLERANCE * calculated);
    }

    /** Runs {@code nodetool} for the keyspace on all nodes, and returns its size on all of them. */
    private double cassandra(String command) throws IOException, InterruptedException {
        trial.step("nodetool " + command);
        Map<String, Long> tables = new TreeMap<>();
        for (CassandraProcess node : ring) {
            try (Management management = node.manage()) {
                management.nodetool(command + " " + cluster.keyspace());
                for (String table :
                        List.of(
                                "message_meta",
                                "slim_meta",
                                "blob_chunk",
                                "sort_keys",
                                "parcel",
                                "account_log",
                                "account_object")) {
                    tables.merge(
                            table,
                            management.metric(
                                    "type=Table,keyspace=%s,scope=%s,name=LiveDiskSpaceUsed"
                                            .formatted(cluster.keyspace(), table),
                                    "Count"),
                            Long::sum);
                }
            }
        }
        findings.note(
                "tables after `" + command + "`, MB",
                tables.entrySet().stream()
                        .map(it ->
                                it.getKey() + " " + Math.round((double) it.getValue() / MEGABYTE))
                        .collect(Collectors.joining(", ")));
        return (double) tables.values().stream().mapToLong(Long::longValue).sum() / MEGABYTE;
    }

    private static double megabytes(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return (double)
                            files.filter(Files::isRegularFile)
                                    .mapToLong(it -> it.toFile().length())
                                    .sum()
                    / MEGABYTE;
        }
    }
}
