package io.culver.perf.server;

import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Apache James 3.8, by default without TLS and on a Cassandra node of its own, which has the
 * settings of Culver's. Maven builds it in {@code perf/james} before its first start.
 */
public final class James implements MailServer {
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    private static final String IMAP =
            """
            <imapservers>
              <imapserver enabled="true">
                <jmxName>imapserver</jmxName>
                <bind>127.0.0.1:@PORT@</bind>
                @TLS@
                <plainAuthDisallowed>false</plainAuthDisallowed>
              </imapserver>
            </imapservers>
            """;

    private static final String NO_TLS = "<tls socketTLS='false' startTLS='false'/>";

    private static final String USERS =
            """
            <usersrepository>
              <enableVirtualHosting>false</enableVirtualHosting>
            </usersrepository>
            """;

    private final Path project;
    private final Path directory;
    private final InetSocketAddress plain = FreePort.next();

    private @Nullable CassandraNode node; // null before the first start
    private @Nullable ServerProcess process; // null while it is stopped

    /**
     * @param home the root of Culver's project
     * @param directory an empty directory for configuration and logs
     */
    public James(Path home, Path directory) throws IOException {
        this.project = home.resolve("perf/james");
        this.directory = directory;
    }

    @Override
    public String name() {
        return "James";
    }

    @Override
    public InetSocketAddress plain() {
        return plain;
    }

    @Override
    public InetSocketAddress tls() {
        throw new UnsupportedOperationException("James is measured without TLS");
    }

    @Override
    public void start() throws IOException, InterruptedException {
        if (node == null) {
            install(NO_TLS);
            node = CassandraNode.start(NodeSetting.ofLongLife(CommitLogSync.BATCH));
        }
        launch(command(node.contactPoint(), node.datacenter(), List.of(TestAccount.NAME)), "");
    }

    /**
     * Starts James on a Cassandra node of the caller, with implicit TLS on its only port.
     *
     * @param accounts their password is that of {@link TestAccount}
     * @return the address for clients
     */
    public InetSocketAddress startWithTls(
            InetSocketAddress cassandra,
            String datacenter,
            Certificate certificate,
            List<String> accounts,
            String javaOptions)
            throws IOException, InterruptedException {
        install(
                "<tls socketTLS='true' startTLS='false'><privateKey>file://%s</privateKey><certificates>file://%s</certificates></tls>"
                        .formatted(certificate.key(), certificate.chain()));
        // The proxy reads only this version.
        String protocol = " -Ddatastax-java-driver.advanced.protocol.version=V4";
        launch(command(cassandra, datacenter, accounts), javaOptions + protocol);
        return plain;
    }

    /** The id of the running process. */
    public long pid() {
        return running().pid();
    }

    private void launch(List<String> command, String javaOptions)
            throws IOException, InterruptedException {
        ServerProcess started =
                ServerProcess.start(
                        command,
                        Map.of("JDK_JAVA_OPTIONS", javaOptions),
                        directory.resolve("james.log"));
        process = started;
        started.await(() -> started.hasPrinted("ready"));
    }

    private void install(String tls) throws IOException, InterruptedException {
        LocalCommands.run(
                List.of(
                        project.resolve("../../mvnw").normalize().toString(),
                        "-B",
                        "-ntp",
                        "-q",
                        "-f",
                        project.resolve("pom.xml").toString(),
                        "package"),
                directory.resolve("build.log"),
                PATIENCE);
        Path configuration = Files.createDirectories(directory.resolve("conf"));
        Files.writeString(
                configuration.resolve("imapserver.xml"),
                IMAP.replace("@TLS@", tls).replace("@PORT@", Integer.toString(plain.getPort())));
        Files.writeString(configuration.resolve("usersrepository.xml"), USERS);
    }

    private List<String> command(
            InetSocketAddress address, String datacenter, List<String> accounts) {
        String driver = "-Ddatastax-java-driver.";
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
                driver + "basic.request.consistency=QUORUM",
                // long enough for a busy machine
                driver + "basic.request.timeout=10s",
                driver + "profiles.TABLE_CREATION.basic.request.timeout=60s",
                "-cp",
                project.resolve("target/james.jar") + ":" + project.resolve("target/lib") + "/*",
                "io.culver.perf.james.JamesOnCassandra",
                directory.toString(),
                address.getAddress().getHostAddress(),
                Integer.toString(address.getPort()),
                datacenter,
                String.join(",", accounts),
                TestAccount.PASSWORD);
    }

    @Override
    public void stop() {
        if (process != null) {
            process.stop();
            process = null;
        }
    }

    /** Imports by one APPEND after the other, because James ends some connections that pipeline. */
    @Override
    public void importMbox(Path mbox) throws IOException {
        try (ImapClient client = login()) {
            PipelinedAppends.send(mbox, client, 1);
        }
    }

    @Override
    public long residentKibibytes() throws IOException {
        return running().memoryKibibytes();
    }

    @Override
    public MemoryUse heldMemory() throws IOException, InterruptedException {
        long heap = JvmCommands.liveHeap(running(), directory.resolve("jcmd.log"));
        return new MemoryUse(heap, residentKibibytes());
    }

    private ServerProcess running() {
        if (process == null) {
            throw new IllegalStateException("James is not running");
        }
        return process;
    }

    @Override
    public void close() {
        stop();
        if (node != null) {
            node.close();
        }
    }
}
