package io.culver.standalone.backup;

import io.culver.file.PrivateFiles;
import io.culver.mailbox.store.cassandra.CassandraStore;
import io.culver.mailbox.store.encryption.EncryptionConfig;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.storage.cassandra.AcceptedRisks;
import io.culver.storage.cassandra.CassandraAccess;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.ClusterSurvey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A Cassandra node that runs for one command, in a temporary directory. It listens on loopback, and
 * only to the holder of a certificate in that directory, as other users of the machine must not
 * read its mail. It compacts nothing.
 */
final class TemporaryCassandra implements AutoCloseable {
    private static final String KEYSPACE = "backup";
    private static final Duration POLL = Duration.ofMillis(100);
    private static final String TLS =
            "optional: false, require_client_auth: true, keystore: '{keys}', truststore: '{keys}', store_type: PKCS12, keystore_password: {password}, truststore_password: {password}";
    private static final String YAML =
            """
            cluster_name: culver-backup
            num_tokens: 1
            partitioner: {partitioner}
            endpoint_snitch: SimpleSnitch
            seed_provider:
              - class_name: org.apache.cassandra.locator.SimpleSeedProvider
                parameters: [{seeds: 127.0.0.1}]
            listen_address: 127.0.0.1
            rpc_address: 127.0.0.1
            storage_port: {storage}
            native_transport_port: {native}
            server_encryption_options: {internode_encryption: all, {tls}}
            client_encryption_options: {enabled: true, {tls}}
            commitlog_sync: batch
            paxos_variant: v2
            index_summary_resize_interval: null
            read_request_timeout: 60s
            write_request_timeout: 60s
            """;

    /** Without it, 5.0 reads only the SSTables of 4.1. That version does not know the key. */
    private static final String ALL_FORMATS = "storage_compatibility_mode: NONE\n";

    private static final String LOGGING =
            """
            <configuration>
              <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
                <encoder><pattern>%level %msg%n</pattern></encoder>
              </appender>
              <root level="ERROR"><appender-ref ref="OUT"/></root>
            </configuration>
            """;

    /** Longer than the node's own timeouts: a read may ask thousands of SSTables on a slow disk. */
    private static final Duration REQUEST_TIME = Duration.ofSeconds(70);

    /**
     * Ends the node and deletes its copy of the mail if this process is killed, which runs no hook.
     * It reads the node's process id, or an empty line, until its input ends with this process.
     */
    private static final String WATCHDOG =
            """
            trap '' HUP INT TERM
            while read -r line; do node=$line; done
            [ -z "$node" ] || { kill -9 "$node"; sleep 1; }
            rm -rf -- "$1"
            """;

    private final Path directory = Files.createTempDirectory("culver-backup-");
    private final Thread onExit = new Thread(this::killAndDelete, "cassandra-end");
    private final Process watchdog =
            new ProcessBuilder("/bin/sh", "-c", WATCHDOG, "culver-watchdog", directory.toString())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
    private final InetSocketAddress address;
    private final OwnCertificate certificate;
    private final List<String> command;

    /** Null before the first start. */
    private volatile @Nullable Process process;

    /** Prepares the directory. */
    TemporaryCassandra(CassandraProgram program, String partitioner) throws IOException {
        Runtime.getRuntime().addShutdownHook(onExit);
        certificate = OwnCertificate.in(directory, Instant.now().minus(Duration.ofHours(1)));
        InetAddress loopback = InetAddress.ofLiteral("127.0.0.1");
        try (var clients = new ServerSocket(0, 1, loopback);
                var nodes = new ServerSocket(0, 1, loopback)) {
            address = new InetSocketAddress(loopback, clients.getLocalPort());
            Files.writeString(
                    directory.resolve("cassandra.yaml"),
                    (YAML + (program.isVersion4() ? "" : ALL_FORMATS))
                            .replace("{tls}", TLS)
                            .replace("{partitioner}", partitioner)
                            .replace("{storage}", Integer.toString(nodes.getLocalPort()))
                            .replace("{native}", Integer.toString(clients.getLocalPort()))
                            .replace("{password}", OwnCertificate.PASSWORD)
                            .replace("{keys}", certificate.file().toString().replace("'", "''")));
        }
        Files.writeString(directory.resolve("logback.xml"), LOGGING);
        command =
                program.command(
                        List.of(
                                "-Dcassandra.config=" + directory.resolve("cassandra.yaml").toUri(),
                                "-Dcassandra.storagedir=" + directory,
                                "-Dcassandra.logdir=" + directory,
                                "-Djava.io.tmpdir=" + directory,
                                "-Dlogback.configurationFile=" + directory.resolve("logback.xml"),
                                "-Dcassandra-foreground=yes",
                                "-Dcassandra.skip_wait_for_gossip_to_settle=0",
                                "-Dcassandra.ring_delay_ms=0",
                                "-Dcassandra.shutdown_announce_in_ms=0",
                                "-Dcassandra.autocompaction_on_startup_enabled=false",
                                "-Duser.language=en", // Cassandra formats by the default locale
                                "-Duser.country=US",
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+ExitOnOutOfMemoryError"));
    }

    CassandraConfig config() {
        var access =
                new CassandraAccess(
                        Optional.empty(),
                        Optional.of(certificate::context),
                        false,
                        PrivateNetworks.loopback());
        return new CassandraConfig(
                List.of(address),
                "datacenter1",
                KEYSPACE,
                1,
                REQUEST_TIME,
                REQUEST_TIME,
                access,
                AcceptedRisks.NONE);
    }

    /** Where the node has the SSTables of a table. */
    Path directory(String table, UUID id) {
        return directory.resolve("data").resolve(KEYSPACE).resolve(Plan.directory(table, id));
    }

    /** Creates the tables, and starts the node again with a backup's files for some of them. */
    void startWith(Plan plan, BackupFiles files, List<String> loaded)
            throws IOException, InterruptedException {
        start();
        CassandraStore.openToRestore(config(), EncryptionConfig.NONE, plan.id()).store().close();
        Map<String, UUID> tables;
        try (var survey = new ClusterSurvey(config())) {
            tables = survey.tables();
        }
        stop();
        for (String table : loaded) {
            BackupFiles.link(
                    files.sstables(table),
                    directory(table, Objects.requireNonNull(tables.get(table))));
        }
        start();
    }

    /** Starts the node, and waits until it has opened all its SSTables, however long that takes. */
    void start() throws IOException, InterruptedException {
        Path log = directory.resolve("log");
        Process started =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        process = started;
        watch(Long.toString(started.pid()));

        while (!isListening()) {
            if (started.waitFor(POLL)) {
                List<String> lines =
                        Files.readAllLines(log, StandardCharsets.ISO_8859_1).stream()
                                .filter(it -> !it.isBlank() && !it.startsWith("\t"))
                                .toList();
                throw new BackupException(
                        "Cassandra does not start with %s; --cassandra-java names another Java. It says: %s",
                        command.getFirst(),
                        String.join(
                                "; ", lines.subList(Math.max(0, lines.size() - 2), lines.size())));
            }
        }
    }

    private synchronized void watch(String line) {
        try {
            watchdog.getOutputStream().write((line + "\n").getBytes(StandardCharsets.US_ASCII));
            watchdog.getOutputStream().flush();
        } catch (IOException _) {
            // It has ended, and the hook still cleans up.
        }
    }

    private boolean isListening() {
        try (var _ = new Socket(address.getAddress(), address.getPort())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Stops the node, which keeps its data. */
    void stop() throws InterruptedException {
        Process running = Objects.requireNonNull(process);
        running.destroy();
        var _ = running.waitFor();
        watch(""); // another process may get its id
    }

    private void killAndDelete() {
        Process running = process;
        if (running != null) {
            var _ = running.destroyForcibly().onExit().join();
        }
        try {
            PrivateFiles.deleteDirectory(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            watchdog.destroyForcibly();
        }
    }

    @Override
    public void close() {
        killAndDelete();
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException _) {
            // The process is ending, and the hook finds nothing to do.
        }
    }
}
