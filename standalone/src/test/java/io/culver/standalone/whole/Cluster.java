package io.culver.standalone.whole;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.proto.trust.ProcessRole;
import io.culver.standalone.server.CertificateAuthority;
import io.culver.testkit.cassandra.CassandraNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Starts a cluster: each role in processes of its own, on Cassandra. */
final class Cluster implements AutoCloseable {
    private final Path folder;
    private final InetSocketAddress cassandra;
    private final String keyspace;
    private final int searchPort = CulverProcess.freePort();
    private final List<CulverProcess> processes = new ArrayList<>();
    private List<Integer> mailboxNodes = List.of();
    private String further = "";
    private Program program = CulverProcess::start;
    private Optional<Path> certificates = Optional.empty();

    /** A version of Culver. */
    interface Program {
        /** Starts this version with these arguments, and waits until it is ready. */
        CulverProcess start(String... arguments) throws IOException, InterruptedException;
    }

    Cluster(Path folder, CassandraNode node, String keyspace) throws IOException {
        this.folder = folder;
        this.cassandra = node.contactPoint();
        this.keyspace = keyspace;
    }

    /**
     * Processes that are started after this call use all mailbox nodes at these ports, not only
     * one.
     */
    void route(List<Integer> mailboxPorts) {
        mailboxNodes = List.copyOf(mailboxPorts);
    }

    /** Processes that are started after this call run this version instead of the current one. */
    void use(Program version) {
        program = version;
    }

    /** Processes that are started after this call have this line below {@code culver:}. */
    void configure(String line) {
        further = "  " + line + "\n";
    }

    /** Processes that are started after this call trust each other by certificates. */
    void certify() throws IOException {
        Path directory = folder.resolve("certificates");
        var authority = CertificateAuthority.in(directory, Instant.now());
        for (ProcessRole role : ProcessRole.values()) {
            authority.issue(directory.resolve(role.toString()), role, "");
        }
        certificates = Optional.of(directory);
    }

    private String services(String role) {
        return certificates
                .map(directory -> directory.resolve(role))
                .map(own ->
                        "certificate: %1$s/certificate.pem, key: %1$s/key.pem, authority: %1$s/authority.pem"
                                .formatted(own))
                .map(files -> "  services: {" + files + "}\n")
                .orElse("");
    }

    /** The data directory of one process. */
    static Path data(Path folder, String role, int mailboxPort, int imapPort) {
        return folder.resolve(role + "-" + mailboxPort + "-" + imapPort);
    }

    @CanIgnoreReturnValue
    CulverProcess startMailbox(int port) throws IOException, InterruptedException {
        return start("mailbox", port, 0, 0);
    }

    /** Starts a mailbox node with health checks at the management port. */
    @CanIgnoreReturnValue
    CulverProcess startMailbox(int port, int managementPort)
            throws IOException, InterruptedException {
        return start("mailbox", port, 0, managementPort);
    }

    /** Starts a search node that uses the mailbox node at this port, or those of {@link #route}. */
    @CanIgnoreReturnValue
    CulverProcess startSearch(int mailboxPort) throws IOException, InterruptedException {
        return start("search", mailboxPort, 0, 0);
    }

    /** Starts a front end that uses the mailbox node at this port, or those of {@link #route}. */
    @CanIgnoreReturnValue
    CulverProcess startFrontend(int mailboxPort, int imapPort)
            throws IOException, InterruptedException {
        return start("frontend-imap", mailboxPort, imapPort, 0);
    }

    /** Starts a front end that uses all mailbox nodes, with metrics at the management port. */
    @CanIgnoreReturnValue
    CulverProcess startRoutedFrontend(int imapPort, int managementPort)
            throws IOException, InterruptedException {
        return start("frontend-imap", mailboxNodes.getFirst(), imapPort, managementPort);
    }

    /** Starts the HTTP front end, whose port {@link #configure} has set. */
    CulverProcess startHttp() throws IOException, InterruptedException {
        return start("frontend-http", mailboxNodes.getFirst(), 0, 0);
    }

    private String target(int mailboxPort) {
        List<Integer> ports = mailboxNodes.isEmpty() ? List.of(mailboxPort) : mailboxNodes;
        return ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
    }

    private CulverProcess start(String role, int mailboxPort, int imapPort, int managementPort)
            throws IOException, InterruptedException {
        Path data = data(folder, role, mailboxPort, imapPort);
        Path config = folder.resolve(role + "-" + mailboxPort + "-" + imapPort + ".yml");
        Files.writeString(
                config,
                String.format(
                        Locale.ROOT,
                        """
                        culver:
                        %s\
                          store: cassandra
                          warm-up: false
                          data: %s
                          imap: {port: %d, insecure-plaintext-login: true}
                          mailbox: {port: %d, target: "%s"}
                          search: {port: %d, target: "127.0.0.1:%d"}
                          cassandra: {contact-points: "%s:%d", keyspace: %s}
                          management: {enabled: %b, port: %d}
                        """,
                        services(role) + further,
                        data,
                        imapPort,
                        mailboxPort,
                        target(mailboxPort),
                        searchPort,
                        searchPort,
                        cassandra.getHostString(),
                        cassandra.getPort(),
                        keyspace,
                        managementPort > 0,
                        managementPort));
        List<String> arguments =
                new ArrayList<>(List.of("serve", "--role=" + role, "--config=" + config));
        if (role.equals("mailbox")) {
            arguments.add("--account=" + CulverProcess.ACCOUNT);
            arguments.add("--password=" + CulverProcess.PASSWORD);
        }
        CulverProcess process = program.start(arguments.toArray(String[]::new));
        processes.add(process);
        return process;
    }

    @Override
    public void close() {
        processes.forEach(CulverProcess::close);
    }
}
