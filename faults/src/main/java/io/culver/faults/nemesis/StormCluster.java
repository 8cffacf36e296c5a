package io.culver.faults.nemesis;

import io.culver.faults.storm.StormSetting;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.disk.PowerCutDisk;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Cassandra, mailbox nodes, search nodes and front ends as processes on loopback. */
public final class StormCluster implements AutoCloseable {
    public static final String PASSWORD = "correct horse";

    static final String KEYSPACE = "storm";

    /** The host name under which processes reach the nodes. */
    static final String HOST = "127.0.0.1";

    /**
     * How long Cassandra stores hints for a node that is down: short, so that a storm can exceed
     * it.
     */
    static final Duration HINT_WINDOW = Duration.ofSeconds(10);

    private final ClusterSetting setting;
    private final Path folder;
    private final Set<Fault> faults;
    private final StormRing ring;

    private final List<ClusterProcess> mailboxes = new ArrayList<>();
    private final List<ClusterProcess> searches = new ArrayList<>();
    private final List<ClusterProcess> frontends = new ArrayList<>();
    private final List<ClusterProcess> deliverers = new ArrayList<>();
    private final List<Integer> mailboxPorts = new ArrayList<>();
    private final List<Integer> searchPorts = new ArrayList<>();
    private final List<Integer> imapPorts = new ArrayList<>();
    private final List<Integer> jmapPorts = new ArrayList<>();

    private Optional<PowerCutDisk> disk = Optional.empty();
    private Optional<StormBuckets> buckets = Optional.empty();
    private Optional<StormKeys> keys = Optional.empty();

    private StormCluster(ClusterSetting setting, Path folder, Collection<Fault> faults) {
        this.setting = setting;
        this.folder = folder;
        this.faults = Set.copyOf(faults);
        this.ring =
                new StormRing(
                        folder,
                        setting.cassandras(),
                        anyNeeds(Requirement.RING),
                        anyNeeds(Requirement.COMPILER));
    }

    /**
     * Starts all processes and waits until they are ready.
     *
     * @param faults the faults that will be injected: some require processes to be started in a
     *     special way
     * @param folder an empty directory for data, configurations and logs
     */
    public static StormCluster start(ClusterSetting setting, Collection<Fault> faults, Path folder)
            throws IOException, InterruptedException {
        var cluster = new StormCluster(setting, folder, faults);
        try {
            cluster.start();
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void start() throws IOException, InterruptedException {
        ports(setting.mailboxes(), mailboxPorts);
        ports(setting.searches(), searchPorts);
        ports(setting.frontends(), imapPorts);
        ports(setting.frontends(), jmapPorts);
        if (anyNeeds(Requirement.BUCKETS)) {
            buckets = Optional.of(new StormBuckets());
        }
        if (anyNeeds(Requirement.MASTER_KEYS)) {
            keys = Optional.of(new StormKeys(folder.resolve("master-keys")));
        }
        if (setting.isEmbedded()) {
            if (anyNeeds(Requirement.LOOP_DEVICES)) {
                disk = PowerCutDisk.mountAt(data("all", 0));
            }
            frontends.add(member("all", 0));
        } else {
            ring.start();
            add(mailboxes, "mailbox", setting.mailboxes());
            mailboxes.getFirst().restart(); // creates the schema
            add(searches, "search", setting.searches());
            add(frontends, "frontend-imap", setting.frontends());
        }
        for (ClusterProcess member : members().filter(member -> !member.isAlive()).toList()) {
            member.launch();
        }
        for (ClusterProcess member : members().toList()) {
            member.await();
        }
    }

    /** Starts a process that takes mail from an MTA, and returns its port. */
    int startLmtp() throws IOException, InterruptedException {
        int port = ReservedPort.next();
        ClusterProcess process = member("lmtp", 0, port, List.of("--lmtp-port=" + port));
        deliverers.add(process);
        process.restart();
        return port;
    }

    private boolean anyNeeds(Requirement requirement) {
        return faults.stream().anyMatch(fault -> fault.needs(requirement));
    }

    private void add(List<ClusterProcess> members, String role, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            members.add(member(role, i));
        }
    }

    private static void ports(int count, List<Integer> ports) {
        for (int i = 0; i < count; i++) {
            ports.add(ReservedPort.next());
        }
    }

    private ClusterProcess member(String role, int number) throws IOException {
        int port =
                switch (role) {
                    case "mailbox" -> mailboxPorts.get(number);
                    case "search" -> searchPorts.get(number);
                    default -> imapPorts.get(number);
                };
        return member(role, number, port, List.of());
    }

    private ClusterProcess member(String role, int number, int port, List<String> more)
            throws IOException {
        String name = role + " " + (number + 1);
        Path config = config(role, number);
        Files.writeString(config, configuration(role, number, HOST));
        List<String> arguments = new ArrayList<>(List.of("serve", "--role=" + role));
        arguments.add("--config=" + config);
        arguments.addAll(more);
        return new ClusterProcess(
                name,
                new InetSocketAddress(InetAddress.ofLiteral(HOST), port),
                data(role, number),
                anyNeeds(Requirement.MEMORY_GROUPS)
                        ? Optional.of(MemoryLimit.prepare(name))
                        : Optional.empty(),
                arguments);
    }

    Path config(String role, int number) {
        return folder.resolve(role + "-" + number + ".yml");
    }

    /**
     * Writes the configuration for the process's next start.
     *
     * @param host the name under which it reaches the nodes
     */
    void configure(ClusterProcess member, String host) throws IOException {
        int space = member.name().lastIndexOf(' ');
        String role = member.name().substring(0, space);
        int number = Integer.parseInt(member.name().substring(space + 1)) - 1;
        Files.writeString(config(role, number), configuration(role, number, host));
    }

    private Path data(String role, int number) {
        return folder.resolve(role + "-" + number);
    }

    private String configuration(String role, int number, String host) {
        int imap = role.equals("all") || role.equals("frontend-imap") ? number : 0;
        return String.format(
                        Locale.ROOT,
                        """
                        culver:
                          warm-up: %s
                          store: %s
                          data: %s
                          imap: {port: %d, insecure-plaintext-login: true}
                          mailbox: {port: %d, target: "%s"}
                          search: {port: %d, target: "%s"}
                          cassandra:
                            contact-points: "%s"
                            keyspace: %s
                            replication-factor: %d
                        """,
                        setting.warmsUp(),
                        setting.isEmbedded() ? "embedded" : "cassandra",
                        data(role, number),
                        imapPorts.get(imap),
                        role.equals("mailbox") ? mailboxPorts.get(number) : 0,
                        targets(mailboxPorts, host),
                        role.equals("search") ? searchPorts.get(number) : 0,
                        targets(searchPorts, host),
                        setting.isEmbedded()
                                ? "127.0.0.1:9042"
                                : cassandras().stream()
                                        .map(CassandraNode::contactPoint)
                                        .map(at -> at.getHostString() + ":" + at.getPort())
                                        .collect(Collectors.joining(",")),
                        KEYSPACE,
                        Math.max(1, setting.cassandras()))
                + "  http: {private-targets: %s}\n".formatted(HOST)
                + "  jmap: {enabled: true, port: %s}\n".formatted(jmapPorts.get(imap))
                + keys.map(StormKeys::configuration).orElse("")
                + buckets.map(StormBuckets::configuration).orElse("");
    }

    private static String targets(List<Integer> ports, String host) {
        return ports.isEmpty()
                ? "127.0.0.1:7143"
                : ports.stream().map(port -> host + ":" + port).collect(Collectors.joining(","));
    }

    /** Connects to the mailbox service. */
    AdministrationClient administration() {
        return AdministrationClient.open(mailboxes.isEmpty() ? data("all", 0) : data("mailbox", 0));
    }

    /** Creates the accounts of a storm. */
    public void addAccounts(int users) {
        var password = Secret.of(PASSWORD);
        try (AdministrationClient client = administration()) {
            for (int i = 0; i < users; i++) {
                client.addAccount(new LoginName(StormSetting.user(i)), password);
            }
        }
        buckets.ifPresent(it -> it.keepMoving(this::administration));
    }

    public List<InetSocketAddress> endpoints() {
        return imapPorts.stream()
                .map(port -> new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port))
                .toList();
    }

    List<InetSocketAddress> jmapEndpoints() {
        return jmapPorts.stream()
                .map(it -> new InetSocketAddress(InetAddress.ofLiteral(HOST), it))
                .toList();
    }

    /** The store and its version. */
    String store() {
        return setting.isEmbedded()
                ? "embedded store"
                : "Cassandra " + cassandras().getFirst().version();
    }

    /** The disk of the embedded store, if a fault cuts its power. */
    PowerCutDisk disk() throws IOException {
        return disk.orElseThrow(() -> new IOException("no file system could be mounted"));
    }

    /** Enables encryption, or else rotates its key. Returns which. */
    String nextMasterKey() throws IOException, InterruptedException {
        return keys.orElseThrow().next(this::administration);
    }

    Optional<StormBuckets> buckets() {
        return buckets;
    }

    /** Checks the buckets after the load, if there are any, and returns what was found. */
    Optional<String> finishBuckets(int users) throws IOException, InterruptedException {
        if (buckets.isEmpty()) {
            return Optional.empty();
        }
        try (AdministrationClient client = administration()) {
            return Optional.of(buckets.get().finish(client, users, !setting.isEmbedded()));
        }
    }

    StormRing ring() {
        return ring;
    }

    List<CassandraProcess> cassandras() {
        return ring.nodes();
    }

    String name(CassandraProcess node) {
        return ring.name(node);
    }

    LibcFaults libcFaults(CassandraProcess node) {
        return ring.libcFaults(node);
    }

    List<ClusterProcess> mailboxes() {
        return mailboxes;
    }

    List<ClusterProcess> searches() {
        return searches;
    }

    List<ClusterProcess> frontends() {
        return frontends;
    }

    Stream<ClusterProcess> members() {
        return Stream.of(mailboxes, searches, frontends, deliverers).flatMap(List::stream);
    }

    @Override
    public void close() {
        deliverers.forEach(ClusterProcess::close);
        frontends.forEach(ClusterProcess::close);
        searches.forEach(ClusterProcess::close);
        mailboxes.forEach(ClusterProcess::close);
        ring.close();
        buckets.ifPresent(StormBuckets::close);
        disk.ifPresent(PowerCutDisk::close);
    }
}
