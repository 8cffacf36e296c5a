package io.culver.faults.gray;

import io.culver.faults.nemesis.ClusterProcess;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Three mailbox nodes, two search nodes and two front ends as processes, with a {@link GrayLink}
 * from each to each of its neighbours.
 *
 * <p>All processes must know a node by the same name. So each has a hosts file of its own, which
 * leads that name to its own link.
 */
final class GrayCluster implements AutoCloseable {
    static final String PASSWORD = "correct horse";
    static final List<String> MAILBOXES = List.of("mailbox-1", "mailbox-2", "mailbox-3");
    static final List<String> SEARCHES = List.of("search-1", "search-2");
    static final String IMAP = "frontend-imap-1";
    static final String LMTP = "lmtp-1";

    private static final List<String> NODES =
            Stream.concat(MAILBOXES.stream(), SEARCHES.stream()).toList();
    private static final List<String> ALL =
            Stream.concat(NODES.stream(), Stream.of(IMAP, LMTP)).toList();
    private static final Duration SCRAPE = Duration.ofSeconds(20);

    private final Path folder;
    private final Outside outside = new Outside();
    private final List<CassandraProcess> cassandras = new ArrayList<>();
    private final SequencedMap<String, ClusterProcess> processes = new LinkedHashMap<>();
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();

    /** By "CALLER to SERVER", or by the server alone if all callers share the link. */
    private final Map<String, GrayLink> links = new TreeMap<>(outside.links());

    GrayCluster(Path folder) throws IOException {
        this.folder = folder;
    }

    /**
     * Starts all processes, and waits until they are ready.
     *
     * @param hasRing three Cassandra nodes with a link before each; otherwise one, with a link from
     *     each mailbox node
     * @param checkouts the processes that run another version
     */
    void start(boolean hasRing, Map<String, Path> checkouts)
            throws IOException, InterruptedException {
        startCassandra(hasRing);
        for (String name : ALL) {
            Path config =
                    Files.writeString(folder.resolve(name + ".yml"), configuration(name, hasRing));
            List<String> arguments =
                    List.of(
                            "serve",
                            "--role=" + name.substring(0, name.lastIndexOf('-')),
                            "--config=" + config);
            var process =
                    ClusterProcess.withHosts(
                            name, address(name), folder.resolve(name), connect(name), arguments);
            process.use(Optional.ofNullable(checkouts.get(name)));
            processes.put(name, process);
        }
        processes.firstEntry().getValue().restart(); // creates the schema
        List<ClusterProcess> others = processes.values().stream().skip(1).toList();
        for (ClusterProcess it : others) {
            it.launch();
        }
        for (ClusterProcess it : others) {
            it.await();
        }
    }

    private void startCassandra(boolean hasRing) throws IOException {
        IntFunction<Map<String, String>> settings =
                it -> hasRing ? Map.of("broadcast_rpc_address", ringLink(it)) : Map.of();
        cassandras.addAll(
                CassandraNode.ring(
                        hasRing ? 3 : 1,
                        it ->
                                new NodeSetting(
                                        CommitLogSync.BATCH,
                                        settings.apply(it),
                                        NodeSetting.BRIEF)));
        if (!hasRing) {
            for (String node : MAILBOXES) {
                links.put(
                        node + " to store", GrayLink.before(cassandras.getFirst().contactPoint()));
            }
            return;
        }
        for (int i = 0; i < cassandras.size(); i++) {
            InetSocketAddress target = cassandras.get(i).contactPoint();
            links.put(
                    "cassandra-" + (i + 1),
                    new GrayLink(
                            new InetSocketAddress(ringLink(i), target.getPort()), target, false));
        }
    }

    private static String ringLink(int index) {
        return "127.0.31." + (index + 1);
    }

    /** Creates the links from a process to all nodes, and returns its hosts file. */
    private Path connect(String caller) throws IOException {
        String host = "127.0.30." + (ALL.indexOf(caller) + 1);
        List<String> lines =
                new ArrayList<>(
                        List.of("127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName()));
        for (String node : NODES) {
            boolean isSelf = node.equals(caller);
            lines.add((isSelf ? "127.0.0.1" : host) + " " + node + ".localhost");
            if (!isSelf) {
                links.put(
                        caller + " to " + node,
                        new GrayLink(new InetSocketAddress(host, port(node)), address(node), true));
            }
        }
        return Files.write(folder.resolve(caller + ".hosts"), lines);
    }

    private String configuration(String name, boolean hasRing) {
        Map<String, Object> keys = new TreeMap<>(outside.settings());
        String store =
                hasRing
                        ? "cassandra-1"
                        : (MAILBOXES.contains(name) ? name : "mailbox-1") + " to store";
        keys.put("warm-up", false);
        keys.put("store", "cassandra");
        keys.put("data", folder.resolve(name));
        keys.put("cassandra.contact-points", Objects.requireNonNull(links.get(store)).address());
        keys.put("cassandra.replication-factor", cassandras.size());
        keys.put("mailbox.port", port(name));
        keys.put("mailbox.target", target(MAILBOXES));
        keys.put("search.port", port(name));
        keys.put("search.target", target(SEARCHES));
        keys.put("search.attachments", false);
        keys.put("imap.insecure-plaintext-login", true);
        keys.put("management.enabled", true);
        keys.put("management.port", port("metrics of " + name));
        keys.put("lmtp.port", port(LMTP));
        keys.put("administration.port", 0);
        if (name.equals(IMAP)) {
            keys.putAll(
                    Map.of(
                            "imap.port",
                            port(IMAP),
                            "jmap.enabled",
                            true,
                            "jmap.port",
                            port("jmap")));
            keys.putAll(Map.of("pop3.enabled", true, "pop3.port", port("pop3")));
        }
        return keys.entrySet().stream()
                .map(it -> "  %s: \"%s\"\n".formatted(it.getKey(), it.getValue()))
                .collect(Collectors.joining("", "culver:\n", ""));
    }

    private String target(List<String> nodes) {
        return nodes.stream()
                .map(it -> it + ".localhost:" + port(it))
                .collect(Collectors.joining(","));
    }

    private int port(String name) {
        return ports.computeIfAbsent(name, _ -> ReservedPort.next());
    }

    /** Of a process, or of {@code jmap} or {@code pop3}. */
    InetSocketAddress address(String name) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port(name));
    }

    /** As {@code host:port}, by the name of the process. */
    Map<String, String> metricsAddresses() {
        return ALL.stream()
                .collect(Collectors.toMap(it -> it, it -> "127.0.0.1:" + port("metrics of " + it)));
    }

    Outside outside() {
        return outside;
    }

    /** Sets all links whose name matches. Fails if none does. */
    void set(String pattern, Sickness sickness) {
        List<String> names = links.keySet().stream().filter(it -> it.matches(pattern)).toList();
        if (names.isEmpty()) {
            throw new IllegalArgumentException("no link matches " + pattern);
        }
        names.forEach(it -> Objects.requireNonNull(links.get(it)).set(sickness));
    }

    AdministrationClient administration(String mailboxNode) {
        return AdministrationClient.open(folder.resolve(mailboxNode));
    }

    /** The sum of the series of a process whose lines begin so. */
    double metric(String process, String beginning) throws IOException {
        URLConnection page =
                URI.create("http://" + metricsAddresses().get(process) + "/prometheus")
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
        page.setReadTimeout(Math.toIntExact(SCRAPE.toMillis()));
        try (InputStream in = page.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(it -> it.startsWith(beginning))
                    .mapToDouble(it -> Double.parseDouble(it.substring(it.lastIndexOf(' ') + 1)))
                    .sum();
        }
    }

    @Override
    public void close() throws IOException {
        processes.reversed().values().forEach(ClusterProcess::close);
        cassandras.forEach(CassandraNode::close);
        for (GrayLink link : links.values()) {
            link.close();
        }
        outside.close();
    }
}
