package io.culver.perf;

import io.culver.perf.server.Certificate;
import io.culver.perf.server.CulverProcess;
import io.culver.perf.server.Dovecot;
import io.culver.perf.server.MailServer;
import io.culver.perf.server.Peer;
import io.culver.perf.server.StoreSetting;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the servers of a run, each with its own directory. Closing it stops Cassandra. */
final class BenchmarkServers implements AutoCloseable {
    private final Path home;
    private final Path directory;
    private final Certificate certificate;
    private final Optional<CassandraNode> cassandra;
    private final List<MailServer> peers = new ArrayList<>();

    /**
     * @param home the root of the project
     * @param directory an empty directory
     */
    BenchmarkServers(Path home, Path directory, BenchmarkOptions options)
            throws IOException, InterruptedException {
        this.home = home;
        this.directory = directory;
        // the peers' processes run as other users and need access to the directory
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        this.certificate = Certificate.make(directory);
        for (Peer peer : options.peers()) {
            if (peer.isInstalled()) {
                Path own = Files.createDirectories(directory.resolve(peer.toString()));
                peers.add(peer.in(home, own, certificate));
            }
        }
        this.cassandra =
                options.isOnCassandra()
                        ? Optional.of(
                                CassandraNode.start(NodeSetting.ofLongLife(CommitLogSync.BATCH)))
                        : Optional.empty();
    }

    /** The run's directory. */
    Path directory() {
        return directory;
    }

    /** The installed ones of the requested peers. */
    List<MailServer> peers() {
        return List.copyOf(peers);
    }

    /**
     * Culver with an empty store of the requested kind.
     *
     * @param name of its directory and of its keyspace
     */
    CulverProcess culver(String name, String javaOptions) throws IOException {
        return culver(name, store(name), javaOptions);
    }

    /** A peer in a directory of its own; empty if it is not installed. */
    Optional<MailServer> peer(Peer peer) throws IOException {
        return peer.isInstalled()
                ? Optional.of(
                        peer.in(
                                home,
                                Files.createTempDirectory(directory, peer + "-"),
                                certificate))
                : Optional.empty();
    }

    /** Dovecot in a directory of its own. */
    MailServer dovecot(Dovecot.Kind kind) throws IOException {
        return new Dovecot(Files.createTempDirectory(directory, "dovecot-"), certificate, kind);
    }

    /**
     * Culver of any version in a directory of its own.
     *
     * @param checkout empty for this version
     */
    CulverProcess culver(String name, Optional<Path> checkout, StoreSetting store)
            throws IOException {
        Path own = Files.createTempDirectory(directory, "culver-");
        return new CulverProcess(name, checkout.orElse(home), own, store, "", certificate);
    }

    /** Another version with an empty store of the requested kind. */
    CulverProcess before(Path checkout) throws IOException {
        return culver(WaitsTargets.BEFORE, Optional.of(checkout), store("culver_before"));
    }

    /** Culver with an empty embedded store. */
    CulverProcess demo() throws IOException {
        Path fresh = Files.createTempDirectory(directory, "demo-");
        return culver(String.valueOf(fresh.getFileName()), new StoreSetting.Embedded(), "");
    }

    private CulverProcess culver(String name, StoreSetting store, String javaOptions)
            throws IOException {
        return new CulverProcess(
                BenchmarkRun.OURS, home, directory.resolve(name), store, javaOptions, certificate);
    }

    private StoreSetting store(String keyspace) {
        return cassandra
                .<StoreSetting>map(node ->
                        new StoreSetting.Cassandra(
                                node.contactPoint(), node.datacenter(), keyspace))
                .orElseGet(StoreSetting.Embedded::new);
    }

    /** The servers, for the head of the results. */
    String text() {
        String javaOptions = System.getenv().getOrDefault("CULVER_JAVA_OPTS", "");
        String ours =
                "Culver on "
                        + store("").text()
                        + cassandra.map(node -> " (one node, " + node.kind() + ")").orElse("")
                        + (javaOptions.isEmpty() ? "" : " with " + javaOptions);
        return Stream.concat(Stream.of(ours), peers.stream().map(MailServer::name))
                .collect(Collectors.joining("; "));
    }

    @Override
    public void close() {
        cassandra.ifPresent(CassandraNode::close);
    }
}
