package io.culver.perf.server;

import io.culver.perf.server.ClusterNode.Role;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Any number of processes of each role on loopback, by default without TLS, which reach Cassandra
 * through a {@link CqlProxy}. All nodes are added first. Each process then knows all of them, so a
 * node joins when it starts.
 */
public final class CulverCluster implements AutoCloseable {
    /** Enough for a checkout that is built first. */
    private static final Duration COMMAND_TIME = Duration.ofMinutes(15);

    private final Path directory;
    private final CulverBuild build;
    private final String javaOptions;
    private final CqlProxy proxy;
    private final String keyspace;
    private final List<ClusterNode> mailboxes = new ArrayList<>();
    private final List<ClusterNode> searches = new ArrayList<>();
    private final List<ClusterNode> frontEnds = new ArrayList<>();
    private final List<ClusterNode> deliverers = new ArrayList<>();

    /** The number of processes of each role. */
    public record Size(int mailboxes, int searches, int frontEnds, int deliverers) {}

    /**
     * Starts only the proxy.
     *
     * @param directory for configurations, indexes and logs
     * @param keyspace which the first mailbox node creates
     */
    public CulverCluster(
            Size size,
            Path directory,
            CulverBuild build,
            String javaOptions,
            InetSocketAddress cassandra,
            String keyspace)
            throws IOException {
        this.directory = directory;
        this.build = build;
        this.javaOptions = javaOptions;
        this.keyspace = keyspace;
        this.proxy = CqlProxy.before(cassandra);
        add(Role.MAILBOX, size.mailboxes, mailboxes);
        add(Role.SEARCH, size.searches, searches);
        add(Role.FRONT_END, size.frontEnds, frontEnds);
        add(Role.LMTP, size.deliverers, deliverers);
        set("store", "cassandra");
        set("cassandra.contact-points", "127.0.0.1:" + proxy.address().getPort());
        set("cassandra.keyspace", keyspace);
        set("imap.insecure-plaintext-login", true);
        set("mailbox.target", target(mailboxes));
        // Nothing listens on a reserved port, whereas another Culver may on the default.
        String nobody = "127.0.0.1:" + ReservedPort.next();
        set("search.target", searches.isEmpty() ? nobody : target(searches));
    }

    private void add(Role role, int count, List<ClusterNode> nodes) {
        for (int i = 1; i <= count; i++) {
            Path own = directory.resolve(role.text + "-" + i);
            nodes.add(new ClusterNode(role, own, build, javaOptions));
        }
    }

    private static String target(List<ClusterNode> nodes) {
        return nodes.stream()
                .map(it -> "127.0.0.1:" + it.address().getPort())
                .collect(Collectors.joining(","));
    }

    /** Changes a setting of all processes for their next start. */
    public void set(String key, Object value) {
        nodes().forEach(it -> it.set(key, value));
    }

    /**
     * Gives all processes certificates, so that they use TLS between them from their next start.
     */
    public void encrypt() throws IOException, InterruptedException {
        Path certificates = directory.resolve("certificates");
        command("certificates", certificates.toString());
        for (ClusterNode node : nodes().toList()) {
            for (String file : List.of("certificate", "key", "authority")) {
                node.set(
                        "services." + file,
                        certificates.resolve(node.role()).resolve(file + ".pem"));
            }
        }
    }

    /** Runs a command of this cluster's version, and waits for its end. */
    public void command(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(build.command());
        command.addAll(List.of(words));
        LocalCommands.run(
                command, Files.createDirectories(directory).resolve("command.log"), COMMAND_TIME);
    }

    /** Starts all processes but these, and waits until they are ready. */
    public void start(ClusterNode... later) throws IOException, InterruptedException {
        if (mailboxes.stream().noneMatch(ClusterNode::isStarted)) {
            mailboxes.getFirst().start(); // creates the schema
        }
        List<ClusterNode> leftOut = List.of(later);
        List<ClusterNode> others =
                nodes().filter(it -> !it.isStarted() && !leftOut.contains(it)).toList();
        int atOnce = Runtime.getRuntime().availableProcessors();
        for (int i = 0; i < others.size() + atOnce; i++) {
            if (i >= atOnce) {
                others.get(i - atOnce).await();
            }
            if (i < others.size()) {
                others.get(i).launch();
            }
        }
    }

    public List<ClusterNode> mailboxes() {
        return List.copyOf(mailboxes);
    }

    public List<ClusterNode> searches() {
        return List.copyOf(searches);
    }

    public List<ClusterNode> frontEnds() {
        return List.copyOf(frontEnds);
    }

    public Stream<ClusterNode> nodes() {
        return Stream.of(mailboxes, searches, frontEnds, deliverers).flatMap(List::stream);
    }

    public List<InetSocketAddress> imap() {
        return frontEnds.stream().map(ClusterNode::address).toList();
    }

    public List<InetSocketAddress> lmtp() {
        return deliverers.stream().map(ClusterNode::address).toList();
    }

    public CqlProxy proxy() {
        return proxy;
    }

    public String keyspace() {
        return keyspace;
    }

    /** A counter of all mailbox nodes together. */
    public double count(String metric) throws IOException {
        double sum = 0;
        for (ClusterNode node : mailboxes) {
            sum += node.counters().sum(metric);
        }
        return sum;
    }

    /** The number of processes that have ended by themselves. */
    public long exits() {
        return nodes().filter(ClusterNode::hasExited).count();
    }

    /** Adds accounts with the same password. */
    public void addAccounts(List<String> names, String passwordHash) {
        AccountUploads.add(mailboxes.getFirst().data(), names, passwordHash);
    }

    /** Connects to the first mailbox node. */
    public AdministrationClient administration() {
        return AdministrationClient.open(mailboxes.getFirst().data());
    }

    /** Kills all processes. */
    @Override
    public void close() throws IOException {
        try (proxy) {
            for (ClusterNode node : nodes().filter(ClusterNode::isStarted).toList().reversed()) {
                node.kill();
            }
        }
    }
}
