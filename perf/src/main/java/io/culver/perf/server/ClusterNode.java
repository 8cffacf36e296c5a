package io.culver.perf.server;

import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One process of a {@link CulverCluster}. It keeps its ports and files over restarts. */
public final class ClusterNode {
    private final Role role;
    private final Path directory;
    private final int port = ReservedPort.next();
    private final int managementPort = ReservedPort.next();
    private final Map<String, Object> settings = new TreeMap<>();
    private String javaOptions;
    private CulverBuild build;
    private int heapMebibytes = 384;
    private int starts;
    private Metrics ofEarlierStarts = Metrics.NONE;
    private Optional<ProcessorCap> cap = Optional.empty();
    private @Nullable ServerProcess process; // null while it is stopped

    /** A value of {@code culver.role}, with the group of settings that has its port. */
    enum Role {
        MAILBOX("mailbox", "mailbox"),
        SEARCH("search", "search"),
        FRONT_END("frontend-imap", "imap"),
        LMTP("lmtp", "lmtp");

        final String text;
        private final String group;

        Role(String text, String group) {
            this.text = text;
            this.group = group;
        }
    }

    ClusterNode(Role role, Path directory, CulverBuild build, String javaOptions) {
        this.role = role;
        this.directory = directory;
        this.build = build;
        this.javaOptions = javaOptions;
        set(role.group + ".port", port);
        set("management.enabled", true);
        set("management.port", managementPort);
    }

    /**
     * Changes a setting for the next start.
     *
     * @param key without {@code culver.}
     */
    public void set(String key, Object value) {
        settings.put(key, value);
    }

    /** Sets the heap for the next start. */
    public void setHeap(int mebibytes) {
        heapMebibytes = mebibytes;
    }

    /** Replaces the options of the JVM for the next start. */
    public void setJavaOptions(String options) {
        javaOptions = options;
    }

    /** Sets the version for the next start. */
    public void use(CulverBuild version) {
        build = version;
    }

    public InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port);
    }

    public Path data() {
        return directory.resolve("data");
    }

    /** Starts the process, and waits until it is ready. */
    public void start() throws IOException, InterruptedException {
        launch();
        await();
    }

    void launch() throws IOException {
        Path file = Files.createDirectories(directory).resolve("culver.yml");
        Files.writeString(
                file,
                settings.entrySet().stream()
                        .map(it -> "culver.%s: %s\n".formatted(it.getKey(), it.getValue()))
                        .collect(Collectors.joining()));
        List<String> command = new ArrayList<>(build.command());
        command.addAll(List.of("serve", "--role=" + role.text));
        command.addAll(List.of("--config=" + file, "--data=" + data()));
        String options = "-Xmx%sm %s".formatted(heapMebibytes, javaOptions);
        starts++;
        process =
                ServerProcess.start(
                        command,
                        Map.of(build.optionsVariable(), options),
                        directory.resolve("start-" + starts + ".log"));
    }

    void await() throws IOException, InterruptedException {
        ServerProcess started = running();
        started.await(() -> started.hasPrinted("ready"));
    }

    /** Waits until the log of the running process has this text. */
    public void awaitLog(String text) throws IOException, InterruptedException {
        ServerProcess started = running();
        started.await(() -> started.hasPrinted(line -> line.contains(text)));
    }

    /** Whether it was started, and neither stopped nor killed since. */
    boolean isStarted() {
        return process != null;
    }

    /** Whether the process has ended by itself. */
    public boolean hasExited() {
        return process != null && !process.isAlive();
    }

    /** Limits the running process to this many cores. */
    public void cap(double cores) throws IOException {
        cap = Optional.of(ProcessorCap.of(running().pid(), cores));
    }

    /** Sends SIGTERM, and waits until the process has ended. */
    public void stop() throws IOException {
        ofEarlierStarts = counters();
        running().stop();
        forget();
    }

    /** Sends SIGKILL, and waits until the process has ended. */
    public void kill() throws IOException {
        running().stopAtOnce();
        forget();
    }

    private void forget() throws IOException {
        process = null;
        if (cap.isPresent()) {
            cap.get().close();
            cap = Optional.empty();
        }
    }

    /** The metrics of the running process; none if there is none. */
    public Metrics metrics() throws IOException {
        return isStarted() && !hasExited() ? Metrics.read(managementPort) : Metrics.NONE;
    }

    /** The metrics with those of earlier starts that {@link #stop} ended. Not for gauges. */
    Metrics counters() throws IOException {
        return ofEarlierStarts.plus(metrics());
    }

    /** The processor time of the running process. */
    public Duration processorTime() {
        return running().processorTime();
    }

    /** The id of the running process. */
    public long pid() {
        return running().pid();
    }

    /** The value of {@code culver.role}. */
    public String role() {
        return role.text;
    }

    private ServerProcess running() {
        if (process == null) {
            throw new IllegalStateException(directory.getFileName() + " is not running");
        }
        return process;
    }
}
