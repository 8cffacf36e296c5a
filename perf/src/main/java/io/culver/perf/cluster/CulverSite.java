package io.culver.perf.cluster;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mailbox.limits.ObjectLimits;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.feature.bucket.AdoptBuckets;
import io.culver.node.feature.bucket.MoveObjects;
import io.culver.node.feature.bucket.ShowObjects;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.perf.server.ClusterNode;
import io.culver.perf.server.CulverBuild;
import io.culver.perf.server.CulverCluster;
import io.culver.perf.server.Metrics;
import io.culver.perf.server.TestAccount;
import io.culver.testkit.bucket.FakeS3;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.net.TcpLink;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** One version of Culver with a process for each role, a keyspace and a bucket. */
final class CulverSite implements AutoCloseable {
    private static final String METAS = "message_meta";
    private static final Duration MOVE_TIME = Duration.ofMinutes(3);

    private final Bench bench;
    private final Path directory;
    private final FakeS3 bucket = new FakeS3();
    private final CulverCluster cluster;
    private final ClusterNode mailbox;
    private final Statements statements;
    private final int tlsPort = ReservedPort.next();
    private final List<TcpLink> links = new ArrayList<>();
    private String passwordHash = "";
    private int requests;
    private Instant firstVisits = Instant.MAX;

    /** Starts nothing yet. The name of the directory is that of the keyspace. */
    CulverSite(Bench bench, Path checkout, Path directory) throws IOException {
        this.bench = bench;
        this.directory = directory;
        // Rows are deleted only after their mail was indexed.
        int searches =
                bench.options().hasAny(Row.SEARCH, Row.INDEXING, Row.OLD_DISK, Row.OLD_ENVELOPES)
                        ? 1
                        : 0;
        int deliverers = bench.options().hasAny(Row.DELIVERY, Row.COLD_DELIVERY) ? 1 : 0;
        cluster =
                new CulverCluster(
                        new CulverCluster.Size(1, searches, 1, deliverers),
                        directory,
                        CulverBuild.of(checkout),
                        Subject.JAVA_OPTIONS + " -Xms384m",
                        bench.ring().first().contactPoint(),
                        String.valueOf(directory.getFileName()));
        mailbox = cluster.mailboxes().getFirst();
        statements = new Statements(cluster.proxy());
    }

    /** To be called before the start. */
    void encryptAtRest() throws IOException {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        Path file = Files.createDirectories(directory).resolve("master-keys");
        mailbox.set("mailbox.master-keys", Files.write(file, Base64.getEncoder().encode(key)));
        mailbox.set("mailbox.encrypt-new-store", true);
    }

    void start(OptionalInt chunkLength) throws IOException, InterruptedException {
        cluster.command("prepare"); // otherwise a server would train while it is measured
        cluster.encrypt();
        configure();
        if (bench.options().delay().isPositive()) {
            delayLinks(bench.options().delay());
        }
        mailbox.start();
        firstVisits = Instant.now().plus(ObjectLimits.FIRST_ROUND);
        cluster.start();
        chunkLength.ifPresent(
                it -> bench.ring().keyspaces().setChunkLength(cluster.keyspace(), METAS, it));
        try (var administration = cluster.administration()) {
            administration.addAccount(
                    new LoginName(TestAccount.NAME), Secret.of(TestAccount.PASSWORD));
            new OperationsClient(administration.channel()).run(new AdoptBuckets());
        }
        passwordHash = bench.ring().keyspaces().passwordHash(cluster.keyspace(), TestAccount.NAME);
    }

    private void configure() {
        cluster.set("warm-up", false);
        ClusterNode frontEnd = cluster.frontEnds().getFirst();
        frontEnd.set("imap.tls-port", tlsPort);
        frontEnd.set("imap.certificate", bench.certificate().chain());
        frontEnd.set("imap.key", bench.certificate().key());
        frontEnd.set("limits.commands-per-second", 100_000);
        mailbox.setHeap(1024);
        mailbox.setJavaOptions(Subject.JAVA_OPTIONS + " -Xms1g");
        mailbox.set("mailbox.account-heap-percent", 2); // so that a few large accounts evict all
        mailbox.set("mailbox.swept-accounts-per-second", 0);
        cluster.set("search.indexing", "lazy");
        cluster.set("search.copies", "never");
        cluster.set("search.attachments", bench.options().hasAny(Row.INDEXING));
        bucket.settings("objects").forEach(mailbox::set);
        mailbox.set("objects.delete-rows", true);
        mailbox.set("objects.single-copy", true);
        mailbox.set("objects.settle", "0s");
        mailbox.set("objects.delete-after", "0s");
        mailbox.set("cassandra.replication-factor", bench.options().replicas());
        if (!hasProxy()) {
            CassandraProcess node = bench.ring().first();
            mailbox.set(
                    "cassandra.contact-points",
                    node.address() + ":" + node.contactPoint().getPort());
        }
    }

    private boolean hasProxy() {
        return bench.options().hasProxy();
    }

    private void delayLinks(Duration roundTrip) throws IOException {
        var link = new TcpLink(mailbox.address());
        links.add(link);
        link.setRoundTrip(roundTrip);
        cluster.frontEnds()
                .getFirst()
                .set("mailbox.target", "127.0.0.1:" + link.address().getPort());
        cluster.proxy().delay(roundTrip);
    }

    InetSocketAddress imap() {
        return new InetSocketAddress(mailbox.address().getAddress(), tlsPort);
    }

    InetSocketAddress lmtp() {
        return cluster.lmtp().getFirst();
    }

    /** Adds accounts whose password costs a real hash. */
    void add(List<String> accounts) {
        cluster.addAccounts(accounts, passwordHash);
    }

    /** Gives each account the whole corpus, in SSTables. Imported mail enters no cache. */
    void importInto(List<String> accounts, Duration age) throws IOException, InterruptedException {
        Path mbox = directory.resolve("INBOX.mbox");
        bench.corpus().write(mbox, age);
        for (String account : accounts) {
            cluster.command(
                    "import", "--data=" + mailbox.data(), "--account", account, mbox.toString());
        }
        compacted(); // a flush would use LZ4, whatever the table's compressor is
    }

    void index(String account) throws IOException, InterruptedException {
        cluster.command("search", "rebuild", "--data=" + mailbox.data(), account);
    }

    /** Moves the corpus of an account to the bucket, and fails if a message stays behind. */
    void move(String account) {
        List<LoginName> names = List.of(new LoginName(account));
        Instant end = Instant.now().plus(MOVE_TIME);
        try (var administration = cluster.administration()) {
            var operations = new OperationsClient(administration.channel());
            operations.follow(
                    new MoveObjects(names),
                    progress -> {
                        if (Instant.now().isAfter(end)) {
                            throw new IllegalStateException("the move does not end: " + progress);
                        }
                    });
            var places = operations.run(new ShowObjects(names, false)).mail();
            if (places.getLast().messages() != bench.options().messages()) {
                throw new IllegalStateException("not all mail has moved: " + places);
            }
        }
    }

    /**
     * Whether the round that looks for old mail is running or near. The second comes hours later.
     */
    boolean visitsAccountsWithin(Duration time) throws IOException {
        Instant now = Instant.now();
        return now.plus(time).isAfter(firstVisits)
                && now.minus(MOVE_TIME).isBefore(firstVisits)
                && mailbox.metrics().sum("culver_objects_rounds_total") == 0;
    }

    void flush() throws IOException {
        bench.ring().flush(cluster.keyspace());
    }

    @CanIgnoreReturnValue
    Figures compacted() throws IOException {
        return bench.ring().compacted(cluster.keyspace());
    }

    /** How {@code message_meta} is compressed. */
    String compression() {
        return String.valueOf(bench.ring().keyspaces().compression(cluster.keyspace()).get(METAS))
                .replace("org.apache.cassandra.io.compress.", "");
    }

    Map<Long, String> processes() {
        Map<Long, String> figures = new HashMap<>();
        cluster.nodes().forEach(it -> figures.put(it.pid(), Figures.FRONT_END));
        cluster.searches().forEach(it -> figures.put(it.pid(), Figures.SEARCH));
        figures.put(mailbox.pid(), Figures.MAILBOX);
        return figures;
    }

    Figures counts() throws IOException {
        Metrics metrics = mailbox.metrics();
        requests += bucket.takeRequests().size();
        Figures counts = hasProxy() ? statements.soFar() : Figures.NONE;
        for (var calls : metrics.sums("rpc_seconds_count", "method").entrySet()) {
            String method = calls.getKey().substring(calls.getKey().lastIndexOf('.') + 1);
            counts = counts.plus(Figures.METHOD + method, calls.getValue());
        }
        return counts.plus(Figures.CALLS, metrics.sum("rpc_seconds_count"))
                .plus(Figures.HASHES, metrics.sum("culver_password_hash_seconds_count"))
                .plus(Figures.LOADS, metrics.sum("culver_owner_load_seconds_count"))
                .plus(Figures.LOADS, metrics.sum("culver_owner_outline_reads_total"))
                .plus(Figures.REQUESTS, requests);
    }

    @Override
    public void close() throws IOException {
        try (bucket) {
            cluster.close();
            for (TcpLink link : links) {
                link.close();
            }
        }
    }
}
