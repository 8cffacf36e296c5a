package io.culver.perf.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Culver, started by the project's own {@code ./culver}. */
public final class CulverProcess implements MailServer {
    private static final Duration IMPORT = Duration.ofMinutes(30);
    private static final Duration COMMAND = Duration.ofSeconds(60);
    private static final String JAVA_OPTIONS = "CULVER_JAVA_OPTS";

    private final String name;
    private final Path home;
    private final Path directory;
    private final StoreSetting store;
    private final String javaOptions;
    private final Certificate certificate;
    private final InetSocketAddress plain = FreePort.next();
    private final InetSocketAddress tls = FreePort.next();
    private final InetSocketAddress lmtp = FreePort.next();
    private final Map<String, String> environment = new HashMap<>();

    private Optional<Syncs> syncs = Optional.empty();
    private @Nullable ServerProcess process; // null while it is stopped

    /**
     * @param name in the results
     * @param home the root of the project
     * @param directory an empty directory for mail and logs
     * @param javaOptions options for the server's JVM, in addition to those of the environment
     */
    public CulverProcess(
            String name,
            Path home,
            Path directory,
            StoreSetting store,
            String javaOptions,
            Certificate certificate)
            throws IOException {
        this.name = name;
        this.home = home;
        this.directory = directory;
        this.store = store;
        this.javaOptions =
                (System.getenv().getOrDefault(JAVA_OPTIONS, "") + " " + javaOptions).strip();
        this.certificate = certificate;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public InetSocketAddress plain() {
        return plain;
    }

    @Override
    public InetSocketAddress tls() {
        return tls;
    }

    @Override
    public Optional<InetSocketAddress> lmtp() {
        return Optional.of(lmtp);
    }

    @Override
    public void addAccounts(List<String> names) {
        AccountUploads.add(data(), names, "*"); // no password
    }

    @Override
    public void start() throws IOException, InterruptedException {
        start(List.of());
    }

    /** Sets a variable for the next starts. */
    public void setEnvironment(String variable, String value) {
        environment.put(variable, value);
    }

    /** Starts the server with further options. */
    public void start(List<String> options) throws IOException, InterruptedException {
        List<String> command = serverCommand("serve");
        command.addAll(options);
        command.add("--insecure-plaintext-login");
        command.addAll(List.of("--lmtp-port", Integer.toString(lmtp.getPort())));
        command.addAll(List.of("--certificate", certificate.chain().toString()));
        command.addAll(List.of("--key", certificate.key().toString()));
        command.addAll(store.options(directory));
        startAndAwait(command);
    }

    /**
     * Starts {@code ./culver demo} with its sample mail and returns the time until it prints {@code
     * ready}.
     */
    public Duration startDemo() throws IOException, InterruptedException {
        long begin = System.nanoTime();
        startAndAwait(serverCommand("demo"));
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    private List<String> serverCommand(String verb) throws IOException {
        Files.createDirectories(directory);
        List<String> command = new ArrayList<>(List.of(program(), verb));
        command.addAll(List.of("--data", data().toString()));
        command.addAll(List.of("--port", Integer.toString(plain.getPort())));
        command.addAll(List.of("--tls-port", Integer.toString(tls.getPort())));
        command.addAll(List.of("--account", TestAccount.NAME, "--password", TestAccount.PASSWORD));
        return command;
    }

    private void startAndAwait(List<String> command) throws IOException, InterruptedException {
        Path log = directory.resolve("culver.log");
        environment.put(JAVA_OPTIONS, javaOptions);
        syncs.ifPresent(it -> environment.putAll(it.environment()));
        ServerProcess started = ServerProcess.start(command, environment, log);
        process = started;
        started.await(() -> started.hasPrinted("ready"));
    }

    @Override
    public Syncs observe() throws IOException, InterruptedException {
        syncs = Optional.of(new Syncs(directory));
        return syncs.get();
    }

    @Override
    public Optional<Usage> usage() {
        return syncs.map(Objects.requireNonNull(process, "not running")::usage);
    }

    @Override
    public void stop() {
        if (process != null) {
            process.stop();
            process = null;
        }
    }

    @Override
    public void importMbox(Path mbox) throws IOException, InterruptedException {
        LocalCommands.run(
                List.of(
                        program(),
                        "import",
                        "--data",
                        data().toString(),
                        "--account",
                        TestAccount.NAME,
                        mbox.toString()),
                directory.resolve("import.log"),
                IMPORT);
    }

    /** Runs {@code ./culver account list} for the running server, and returns how long it took. */
    public Duration listAccounts() throws IOException, InterruptedException {
        long begin = System.nanoTime();
        LocalCommands.run(
                List.of(program(), "account", "list", "--data", data().toString()),
                directory.resolve("list.log"),
                COMMAND);
        return Duration.ofNanos(System.nanoTime() - begin);
    }

    /** Runs {@code ./culver search rebuild}, which ends when all mail is indexed. */
    public void rebuildIndex() throws IOException, InterruptedException {
        LocalCommands.run(
                List.of(
                        program(),
                        "search",
                        "rebuild",
                        "--data",
                        data().toString(),
                        TestAccount.NAME),
                directory.resolve("rebuild.log"),
                IMPORT);
    }

    /** Runs a full garbage collection, so that the log shows how much of the heap is in use. */
    public void collectGarbage() throws IOException, InterruptedException {
        JvmCommands.run("GC.run", running(), directory.resolve("jcmd.log"));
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
            throw new IllegalStateException("Culver is not running");
        }
        return process;
    }

    private String program() {
        return home.resolve("culver").toString();
    }

    /** The directory of the server's mail and search indexes. */
    public Path data() {
        return directory.resolve("data");
    }

    @Override
    public void close() {
        stop();
    }
}
