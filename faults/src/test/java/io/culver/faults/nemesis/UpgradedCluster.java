package io.culver.faults.nemesis;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.ProofSize;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A cluster of an earlier release with all its roles, whose processes are replaced one by one. */
final class UpgradedCluster implements AutoCloseable {
    final List<ClusterProcess> mailboxes = new ArrayList<>();
    final List<ClusterProcess> searches = new ArrayList<>();
    final List<ClusterProcess> frontends = new ArrayList<>();

    /** The first front end serves POP3 and JMAP. */
    final InetSocketAddress pop3 = freeAddress();

    final InetSocketAddress jmap = freeAddress();
    final InetSocketAddress lmtp = freeAddress();
    final InetSocketAddress http = freeAddress();

    private final List<InetSocketAddress> mailboxAddresses = List.of(freeAddress(), freeAddress());
    private final List<InetSocketAddress> searchAddresses = List.of(freeAddress(), freeAddress());
    private final List<ClusterProcess> all = new ArrayList<>();
    private final EarlierVersion version;
    private final Path release;
    private final Path folder;

    UpgradedCluster(EarlierVersion version, Path folder) throws IOException, InterruptedException {
        this.version = version;
        this.release = version.checkout();
        this.folder = folder;
    }

    void start() throws IOException, InterruptedException {
        for (InetSocketAddress address : mailboxAddresses) {
            mailboxes.add(add("mailbox", "mailbox", address, Map.of()));
        }
        for (InetSocketAddress address : searchAddresses) {
            searches.add(add("search", "search", address, Map.of()));
        }
        frontends.add(add("frontend-imap", "imap", freeAddress(), otherProtocols()));
        frontends.add(add("frontend-imap", "imap", freeAddress(), Map.of()));
        add("lmtp", "lmtp", lmtp, Map.of());
        add("frontend-http", "http", http, Map.of());
        startTogether(all.subList(0, 1)); // creates the schema
        startTogether(all.subList(1, all.size()));
    }

    private static void startTogether(List<ClusterProcess> processes)
            throws IOException, InterruptedException {
        for (ClusterProcess process : processes) {
            process.launch();
        }
        for (ClusterProcess process : processes) {
            process.await();
        }
    }

    private Map<String, Object> otherProtocols() {
        return Map.of(
                "pop3.enabled",
                true,
                "pop3.port",
                pop3.getPort(),
                "jmap.enabled",
                true,
                "jmap.port",
                jmap.getPort());
    }

    /** A further front end that knows only this mailbox node. It is not started yet. */
    ClusterProcess frontendOf(ClusterProcess node) throws IOException {
        return add(
                "frontend-imap",
                "imap",
                freeAddress(),
                Map.of("mailbox.target", target(List.of(node.address()))));
    }

    /** Adds a process of the earlier release, whose port is in this group of settings. */
    @CanIgnoreReturnValue
    private ClusterProcess add(
            String role, String group, InetSocketAddress address, Map<String, Object> own)
            throws IOException {
        Path data = folder.resolve(role + "-" + all.size());
        Map<String, Object> settings = commonSettings();
        settings.put("data", data);
        settings.put(group + ".port", address.getPort());
        settings.putAll(own);
        Path config =
                Files.write(
                        folder.resolve(data.getFileName() + ".yml"),
                        settings.entrySet().stream()
                                .map(it -> "culver.%s: %s".formatted(it.getKey(), it.getValue()))
                                .toList());
        var process =
                new ClusterProcess(
                        role + " " + all.size(),
                        address,
                        data,
                        Optional.empty(),
                        List.of("serve", "--role=" + role, "--config=" + config));
        process.use(Optional.of(release));
        all.add(process);
        return process;
    }

    private Map<String, Object> commonSettings() {
        Map<String, Object> settings = new TreeMap<>();
        settings.put("warm-up", ProofSize.isFull());
        settings.put("store", "cassandra");
        settings.put(
                "cassandra.contact-points", target(List.of(CassandraNode.shared().contactPoint())));
        settings.put("cassandra.keyspace", "upgrade_" + version.commit());
        settings.put("cassandra.replication-factor", 1);
        settings.put("imap.insecure-plaintext-login", true);
        settings.put("mailbox.target", target(mailboxAddresses));
        settings.put("search.target", target(searchAddresses));
        return settings;
    }

    private static String target(List<InetSocketAddress> nodes) {
        return nodes.stream()
                .map(it -> it.getHostString() + ":" + it.getPort())
                .collect(Collectors.joining(","));
    }

    private static InetSocketAddress freeAddress() {
        return new InetSocketAddress(InetAddress.ofLiteral(StormCluster.HOST), ReservedPort.next());
    }

    AdministrationClient administration() {
        return AdministrationClient.open(mailboxes.getFirst().data());
    }

    void addAccount(String name) {
        try (AdministrationClient client = administration()) {
            client.addAccount(new LoginName(name), Secret.of(StormCluster.PASSWORD));
        }
    }

    static ImapClient logIn(ClusterProcess frontend, String account) {
        ImapClient client = ImapClient.connect(frontend.address());
        client.read();
        client.login(account, StormCluster.PASSWORD).orThrow();
        return client;
    }

    @Override
    public void close() {
        all.forEach(ClusterProcess::kill); // nobody is left to hand accounts over to
        all.forEach(ClusterProcess::close);
    }
}
