package io.culver.perf.server;

import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.node.Operations;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.perf.server.grpc.UpkeepCalls;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Pop3Client;
import io.culver.testkit.net.ReservedPort;
import io.grpc.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One process with all roles, on a keyspace that it reaches through a {@link CqlProxy}. */
public final class WholeCulver implements AutoCloseable {
    private final CulverBuild build;
    private final Path directory;
    private final CqlProxy proxy;
    private final Map<String, String> environment = new HashMap<>();
    private final InetSocketAddress imap = FreePort.next();
    private final InetSocketAddress lmtp = FreePort.next();
    private final InetSocketAddress pop3 = FreePort.next();
    private final int management = ReservedPort.next();
    private @Nullable ServerProcess process; // null while it is stopped
    private @Nullable AdministrationClient client; // likewise

    /** Starts nothing yet. The name of the directory is that of the keyspace. */
    public WholeCulver(CulverBuild build, Path directory, InetSocketAddress cassandra)
            throws IOException {
        this.build = build;
        this.directory = Files.createDirectories(directory);
        proxy = CqlProxy.before(cassandra);
        environment.put(build.optionsVariable(), "-Xmx1g");
        set("store", "cassandra");
        set("cassandra.contact-points", "127.0.0.1:" + proxy.address().getPort());
        set("cassandra.keyspace", String.valueOf(directory.getFileName()));
        set("cassandra.replication-factor", 1);
        set("warm-up", false);
        set("administration.port", ReservedPort.next());
        set("management.enabled", true);
        set("management.port", management);
        set("pop3.enabled", true);
        set("pop3.port", pop3.getPort());
        set("pop3.tls-port", ReservedPort.next());
    }

    /** Sets a key below {@code culver} for the next starts. */
    public void set(String key, Object value) {
        environment.put(
                "CULVER_" + key.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_"), value.toString());
    }

    public void start() throws IOException, InterruptedException {
        Certificate certificate = Certificate.make(Files.createTempDirectory(directory, "tls"));
        List<String> command = new ArrayList<>(build.command());
        command.addAll(
                List.of(
                        "serve",
                        "--insecure-plaintext-login",
                        "--data=" + data(),
                        "--port=" + imap.getPort(),
                        "--tls-port=" + ReservedPort.next(),
                        "--lmtp-port=" + lmtp.getPort(),
                        "--certificate=" + certificate.chain(),
                        "--key=" + certificate.key()));
        ServerProcess started =
                ServerProcess.start(command, environment, directory.resolve("culver.log"));
        process = started;
        started.await(() -> started.hasPrinted("ready"));
        client = AdministrationClient.open(data());
    }

    public Path data() {
        return directory.resolve("data");
    }

    public CqlProxy proxy() {
        return proxy;
    }

    public Channel channel() {
        return Objects.requireNonNull(client).channel();
    }

    public AccountId add(String name) {
        return Objects.requireNonNull(client)
                .addAccount(new LoginName(name), Secret.of(TestAccount.PASSWORD));
    }

    /**
     * Runs an operation, and returns its last result. The arguments are JSON with single quotes.
     */
    public String run(String operation, String arguments) {
        List<String> results = new ArrayList<>();
        new OperationsClient(channel())
                .stream(
                        RecordJson.readArguments(
                                Operations.named(operation).orElseThrow(),
                                arguments.replace('\'', '"')),
                        results::add);
        return results.getLast();
    }

    /** Does for an account what a round of sweeping does. */
    public void sweep(AccountId account) {
        new UpkeepCalls(channel(), account).sweep();
    }

    /** A session that has selected INBOX. */
    public ImapClient inbox(String name) {
        ImapClient session = ImapClient.connect(imap);
        session.read();
        session.login(name, TestAccount.PASSWORD).orThrow();
        session.command("SELECT INBOX").orThrow();
        return session;
    }

    public Pop3Client pop3(String name) throws IOException {
        return Pop3Client.connect(pop3).logIn(name, TestAccount.PASSWORD);
    }

    public void deliver(String name, List<byte[]> messages) throws IOException {
        try (var mta = new LmtpClient(lmtp)) {
            mta.greet();
            for (byte[] message : messages) {
                String reply = mta.deliver(name, message);
                if (!reply.startsWith("250")) {
                    throw new IOException("a delivery was refused: " + reply);
                }
            }
        }
    }

    public double count(String metric) throws IOException {
        return Metrics.read(management).sum(metric);
    }

    /** With that of the workers which read documents. */
    public Duration processorTime() {
        ProcessHandle server =
                ProcessHandle.of(Objects.requireNonNull(process).pid()).orElseThrow();
        return Stream.concat(Stream.of(server), server.descendants())
                .flatMap(it -> it.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    public void kill() {
        if (client != null) {
            client.close();
            client = null;
        }
        if (process != null) {
            process.stopAtOnce();
            process = null;
        }
    }

    @Override
    public void close() throws IOException {
        kill();
        proxy.close();
    }
}
