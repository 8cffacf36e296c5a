package io.culver.standalone.past;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.culver.node.admin.cluster.ShowCluster;
import io.culver.node.feature.standby.ShowSite;
import io.culver.node.feature.standby.SiteStatus;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.CulverServer;
import io.culver.standalone.whole.CulverProcess;
import io.culver.testkit.EarlierVersion;
import io.culver.testkit.Eventually;
import io.culver.testkit.cassandra.CassandraNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A data directory with its ports, which an earlier version and this one can serve in turn. */
public final class PastSite {
    public final Path data;
    public final InetSocketAddress imap =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), CulverProcess.freePort());

    private final int sitePort = CulverProcess.freePort();
    private final Map<String, Object> keys = new HashMap<>();
    private final Path config;

    public PastSite(Path folder, String name) throws IOException {
        this(folder, name, Map.of());
    }

    /** With further settings, whose keys lack {@code culver.}. */
    public PastSite(Path folder, String name, Map<String, Object> settings) throws IOException {
        data = folder.resolve(name);
        keys.put("data", data.toString());
        keys.put("warm-up", false);
        keys.put("imap.port", imap.getPort());
        keys.put("imap.tls-port", 0);
        keys.put("imap.insecure-plaintext-login", true);
        keys.put("mailbox.retention", "36500d");
        keys.putAll(settings);
        String text =
                keys.entrySet().stream()
                        .map(it -> "  %s: \"%s\"\n".formatted(it.getKey(), it.getValue()))
                        .collect(Collectors.joining("", "culver:\n", ""));
        config = Files.writeString(folder.resolve(name + ".yml"), text);
    }

    /** The settings of a store in this keyspace. */
    static Map<String, Object> onCassandra(CassandraNode node, String keyspace) {
        InetSocketAddress address = node.contactPoint();
        return Map.of(
                "store",
                "cassandra",
                "cassandra.contact-points",
                address.getHostString() + ":" + address.getPort(),
                "cassandra.keyspace",
                keyspace,
                "cassandra.replication-factor",
                1);
    }

    /** The option that names the configuration. */
    String config() {
        return "--config=" + config;
    }

    /** Starts this version with a clock that begins at this time, for recordings that expire. */
    CulverServer startAt(Instant time) throws IOException {
        Map<String, Object> settings = new HashMap<>();
        keys.forEach((key, value) -> settings.put("culver." + key, value));
        Clock clock = Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), time));
        return CulverServer.start(Settings.of(settings), clock);
    }

    public CulverProcess start() throws IOException, InterruptedException {
        return CulverProcess.start("serve", config(), "--site-port=" + sitePort);
    }

    public CulverProcess start(EarlierVersion version) throws IOException, InterruptedException {
        if (version.isBefore(EarlierVersion.FOURTH)) { // it has no standbys
            return CulverProcess.startIn(version.checkout(), "serve", config());
        }
        return CulverProcess.startIn(
                version.checkout(), "serve", config(), "--site-port=" + sitePort);
    }

    /** Runs a command of this version, which must succeed. */
    public String run(String... command) throws IOException, InterruptedException {
        return CulverProcess.run(here(command));
    }

    public String run(EarlierVersion version, String... command)
            throws IOException, InterruptedException {
        return CulverProcess.runIn(version.checkout(), here(command));
    }

    private String[] here(String... command) {
        return Stream.concat(Stream.of(command), Stream.of("--data=" + data))
                .toArray(String[]::new);
    }

    /** Makes this site the standby of the other, by the commands of the version. */
    void follow(PastSite primary, EarlierVersion version) throws IOException, InterruptedException {
        // The first line is for the other site; those after it are for the operator.
        String invitation =
                primary.run(version, "site", "add", "north").lines().findFirst().orElseThrow();
        Path file = Files.writeString(data.resolveSibling("invitation"), invitation);
        run(version, "site", "follow", "127.0.0.1:" + primary.sitePort, "--invitation=" + file);
    }

    /** Opening or restoring the store of an earlier release must not end its rollback. */
    static void assertNotFinalized(Path data) {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            assertFalse(administration.run(new ShowCluster()).upgrade().orElseThrow().finalized());
        }
    }

    /** Waits until this standby has all that its primary has acknowledged so far. */
    public void awaitAllChanges() throws IOException {
        Instant now = Instant.now();
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Eventually.eventually(() -> isComplete(administration.run(new ShowSite()), now));
        }
    }

    private static boolean isComplete(SiteStatus status, Instant time) {
        return status.leftOut() == 0 && status.complete().filter(time::isBefore).isPresent();
    }
}
