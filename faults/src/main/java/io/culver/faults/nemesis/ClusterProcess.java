package io.culver.faults.nemesis;

import io.culver.testkit.BriefJvm;
import io.culver.testkit.ClassArchive;
import io.culver.testkit.ThreadDump;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One process of the cluster. It can be started, killed and paused repeatedly and keeps its data.
 */
public final class ClusterProcess implements AutoCloseable {
    private static final int ATTEMPTS = 10;
    private static final int TAIL_LINES = 10;
    private static final String HEAP = "-Xmx400m";
    private static final Duration START = Duration.ofMinutes(3);
    private static final Duration STOP = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(20);

    private final String name;
    private final InetSocketAddress address;
    private final Path data;
    private final Optional<MemoryLimit> memoryLimit;
    private final List<String> arguments;
    private final Path log;
    private final Thread endWithTheJvm = new Thread(this::end, "end-of-a-process");
    private Optional<Path> checkout = Optional.empty(); // of another version to run
    private List<String> jvmOptions = List.of();
    private int starts;
    private @Nullable Process process; // null before the first start

    /**
     * @param name such as {@code mailbox 2}
     * @param address where other processes reach it
     * @param data the directory of its files
     * @param memoryLimit the control group that limits its memory
     * @param arguments the arguments of the program
     */
    ClusterProcess(
            String name,
            InetSocketAddress address,
            Path data,
            Optional<MemoryLimit> memoryLimit,
            List<String> arguments) {
        this.name = name;
        this.address = address;
        this.data = data;
        this.memoryLimit = memoryLimit;
        this.log = data.resolveSibling(name.replace(' ', '-') + ".log");
        this.arguments = List.copyOf(arguments);
        Runtime.getRuntime().addShutdownHook(endWithTheJvm);
    }

    /** A process without a limit of memory, which finds other hosts in this file. */
    public static ClusterProcess withHosts(
            String name, InetSocketAddress address, Path data, Path hosts, List<String> arguments) {
        var process = new ClusterProcess(name, address, data, Optional.empty(), arguments);
        process.jvmOptions = List.of("-Djdk.net.hosts.file=" + hosts);
        return process;
    }

    /** Selects the checkout whose version the next start runs; if absent, it runs this version. */
    public void use(Optional<Path> version) {
        checkout = version;
    }

    private ProcessBuilder program(String heap) {
        if (checkout.isEmpty()) {
            return new ProcessBuilder(command(heap));
        }
        List<String> command = new ArrayList<>();
        command.add(checkout.get().resolve("culver").toString());
        command.addAll(arguments);
        var program = new ProcessBuilder(command);
        program.environment()
                .put(
                        "CULVER_JAVA_OPTS",
                        heap + " " + BriefJvm.TEXT + " " + String.join(" ", jvmOptions));
        return program;
    }

    private List<String> command(String heap) {
        List<String> command = new ArrayList<>();
        memoryLimit.ifPresent(group -> command.addAll(group.command()));
        List<String> options = new ArrayList<>(BriefJvm.OPTIONS);
        options.addAll(List.of(heap, "-XX:+ExitOnOutOfMemoryError"));
        options.addAll(jvmOptions);
        command.addAll(ClassArchive.command(options));
        command.addAll(arguments);
        return command;
    }

    String name() {
        return name;
    }

    InetSocketAddress address() {
        return address;
    }

    int port() {
        return address.getPort();
    }

    public Path data() {
        return data;
    }

    Optional<MemoryLimit> memoryLimit() {
        return memoryLimit;
    }

    boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Starts the process without waiting for it. */
    public void launch() throws IOException {
        launchWith(HEAP);
    }

    /**
     * Starts the process with another heap size, without waiting for it.
     *
     * @param heap such as {@code -Xmx24m}
     */
    void launchWith(String heap) throws IOException {
        starts++;
        process =
                program(heap)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                        .start();
    }

    /** Waits until the process has reported that it is ready once for each start. */
    public void await() throws IOException, InterruptedException {
        long end = System.nanoTime() + START.toNanos();
        while (timesReady() < starts) {
            if (System.nanoTime() > end || process == null || !process.isAlive()) {
                String threads = process == null ? "" : "\n" + ThreadDump.of(process);
                throw new IOException(
                        name + " does not start; the end of " + log + ":" + tail() + threads);
            }
            TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
        }
    }

    /**
     * The end of the log, for error messages: the log itself is deleted with the run's directory.
     */
    private String tail() throws IOException {
        List<String> lines = Files.exists(log) ? Files.readAllLines(log) : List.of();
        int from = Math.max(0, lines.size() - TAIL_LINES);
        return "\n" + String.join("\n", lines.subList(from, lines.size()));
    }

    private long timesReady() throws IOException {
        if (!Files.exists(log)) {
            return 0;
        }
        try (Stream<String> lines = Files.lines(log)) {
            return lines.filter("ready"::equals).count();
        }
    }

    /**
     * Starts the stopped process again and waits until it is ready. Like a supervisor, it starts
     * the process again if it exits because another service is not available yet.
     */
    public void restart() throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                starts = Math.toIntExact(timesReady());
                launch();
                awaitFirst();
                return;
            } catch (IOException e) {
                // Another attempt would hide that the process hangs.
                if (attempt == ATTEMPTS || isAlive()) {
                    throw e;
                }
                kill();
            }
        }
    }

    /** Waits until the process is ready. It runs at a higher priority until then. */
    private void awaitFirst() throws IOException, InterruptedException {
        if (process == null) {
            throw new IllegalStateException(name + " was not started");
        }
        Priority.first(process.pid());
        await();
        Priority.usual(process.pid());
    }

    /** Sends SIGKILL. */
    void kill() {
        if (process != null) {
            process.destroyForcibly();
            awaitEnd(process);
        }
    }

    /** Sends SIGTERM, then SIGKILL if the process does not exit. */
    void stop() {
        if (process != null) {
            process.destroy();
            awaitEnd(process);
            kill();
        }
    }

    private static void awaitEnd(Process process) {
        try {
            var _ = process.waitFor(STOP.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Sends SIGSTOP. */
    void pause() throws IOException, InterruptedException {
        signal("-STOP");
    }

    /** Sends SIGCONT. */
    void resume() throws IOException, InterruptedException {
        signal("-CONT");
    }

    private void signal(String signal) throws IOException, InterruptedException {
        if (process != null) {
            SystemCommands.run("kill", signal, Long.toString(process.pid()));
        }
    }

    private void end() {
        kill();
        memoryLimit.ifPresent(MemoryLimit::close);
    }

    @Override
    public void close() {
        stop();
        memoryLimit.ifPresent(MemoryLimit::close);
        try {
            Runtime.getRuntime().removeShutdownHook(endWithTheJvm);
        } catch (IllegalStateException e) {
            // the JVM is shutting down, which runs the hook anyway
        }
    }
}
