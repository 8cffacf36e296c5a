package io.culver.perf.server;

import io.culver.testkit.ThreadDump;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A server as a child process. A shutdown hook of this JVM kills it. */
final class ServerProcess {
    private static final Duration START = Duration.ofMinutes(3);
    private static final Duration STOP = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(5);

    private final Process process;
    private final Path log;
    private final Thread endWithTheJvm;

    private ServerProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
        this.endWithTheJvm = new Thread(this::kill, "end-of-" + process.pid());
        Runtime.getRuntime().addShutdownHook(endWithTheJvm);
    }

    static ServerProcess start(List<String> command, Map<String, String> environment, Path log)
            throws IOException {
        var builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().putAll(environment);
        return new ServerProcess(builder.start(), log);
    }

    /**
     * Waits until the server is ready.
     *
     * @throws IOException if it exits or is not ready in time, with the end of its log
     */
    void await(BooleanSupplier isReady) throws IOException, InterruptedException {
        long begin = System.nanoTime();
        while (!isReady.getAsBoolean()) {
            if (!process.isAlive()) {
                throw new IOException("the server has ended:\n" + LocalCommands.tail(log));
            }
            if (System.nanoTime() - begin > START.toNanos()) {
                throw new IOException(
                        "the server is not ready after "
                                + START
                                + ":\n"
                                + LocalCommands.tail(log)
                                + "\n"
                                + ThreadDump.of(process));
            }
            Thread.sleep(POLL);
        }
    }

    /** Whether the server has printed this line. */
    boolean hasPrinted(String line) {
        return hasPrinted(line::equals);
    }

    boolean hasPrinted(Predicate<String> line) {
        try (Stream<String> lines = Files.lines(log)) {
            return lines.anyMatch(line);
        } catch (IOException e) {
            return false; // there is no output yet
        }
    }

    Usage usage(Syncs syncs) {
        return new Usage(process.toHandle(), syncs.count());
    }

    long pid() {
        return process.pid();
    }

    /** The processor time that the process has used, without that of its children. */
    Duration processorTime() {
        return process.info().totalCpuDuration().orElseThrow();
    }

    /** Sends SIGTERM, then SIGKILL if the process does not exit. */
    void stop() {
        process.destroy();
        awaitEnd();
        stopAtOnce();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Sends SIGKILL, and waits for the end. */
    void stopAtOnce() {
        kill();
        awaitEnd();
        try {
            Runtime.getRuntime().removeShutdownHook(endWithTheJvm);
        } catch (IllegalStateException e) {
            // the JVM is shutting down, which runs the hook anyway
        }
    }

    private void awaitEnd() {
        try {
            process.waitFor(STOP.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // then it is killed at once
        }
    }

    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }

    /**
     * The proportional set size of the process and its children: each shared page is divided among
     * its users.
     */
    long memoryKibibytes() throws IOException {
        long sum = 0;
        List<ProcessHandle> all =
                Stream.concat(Stream.of(process.toHandle()), process.descendants()).toList();
        for (ProcessHandle one : all) {
            sum += proportionalSetKibibytes(one);
        }
        return sum;
    }

    private static long proportionalSetKibibytes(ProcessHandle one) throws IOException {
        Path rollup = Path.of("/proc", Long.toString(one.pid()), "smaps_rollup");
        try {
            for (String line : Files.readAllLines(rollup)) {
                if (line.startsWith("Pss:")) {
                    return Long.parseLong(line.replaceAll("\\D", ""));
                }
            }
        } catch (IOException e) {
            if (one.isAlive()) {
                throw e;
            }
            return 0; // ended after it was listed
        }
        throw new IOException("no Pss in " + rollup);
    }
}
