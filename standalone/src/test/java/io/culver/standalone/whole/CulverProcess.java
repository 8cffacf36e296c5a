package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.testkit.BriefJvm;
import io.culver.testkit.ClassArchive;
import io.culver.testkit.ThreadDump;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.ReservedPort;
import io.culver.testkit.proof.ProofSize;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The program as a child process, which ends with this JVM at the latest. */
public final class CulverProcess implements AutoCloseable {
    public static final String ACCOUNT = "alice";
    public static final String PASSWORD = "correct horse";

    private static final Duration START = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final long STOP_SECONDS = 90;

    /** The directory for temporary files, which killed processes leave behind. */
    private static final Path SCRATCH = Path.of("target");

    private final Process process;
    private final Path output;
    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);

    private volatile boolean isReady;

    private CulverProcess(Process process, Path output) {
        this.process = process;
        this.output = output;
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        // A virtual thread would block its carrier thread while it reads from a pipe.
        Thread.ofPlatform().daemon().start(this::watch);
    }

    /** Starts the program, and waits until it prints {@code ready}. */
    static CulverProcess start(List<String> jvmOptions, String... arguments)
            throws IOException, InterruptedException {
        return launch(jvmOptions, arguments).awaitReady();
    }

    public static CulverProcess start(String... arguments)
            throws IOException, InterruptedException {
        return start(List.of("-Xmx512m"), arguments);
    }

    /** Runs a command that must succeed, and returns its output. */
    public static String run(String... arguments) throws IOException, InterruptedException {
        return outputOf(launch(List.of("-Xmx256m"), arguments));
    }

    /** The same with the program of another checkout. */
    public static String runIn(Path checkout, String... arguments)
            throws IOException, InterruptedException {
        return outputOf(launchIn(checkout, arguments));
    }

    private static String outputOf(CulverProcess command) throws InterruptedException {
        try (command) {
            command.ended.await();
            assertEquals(0, command.exit(), command::output);
            return command.output();
        }
    }

    /** Starts the program without waiting. */
    static CulverProcess launch(List<String> jvmOptions, String... arguments) throws IOException {
        List<String> command = command(jvmOptions);
        command.addAll(List.of(arguments));
        return launch(new ProcessBuilder(command));
    }

    /** The command that runs the program, without arguments. */
    static List<String> command(List<String> jvmOptions) {
        List<String> options = new ArrayList<>(BriefJvm.OPTIONS);
        options.add("-Djava.io.tmpdir=" + SCRATCH.toAbsolutePath());
        options.addAll(jvmOptions);
        return ClassArchive.command(options);
    }

    static CulverProcess launch(ProcessBuilder program) throws IOException {
        if (!ProofSize.isFull()) {
            program.environment().put("CULVER_WARM_UP", "false"); // it only changes times
        }
        Process process = program.redirectErrorStream(true).start();
        return new CulverProcess(process, Files.createTempFile(SCRATCH, "culver-", ".log"));
    }

    /** Starts the program of another checkout, and waits until it prints {@code ready}. */
    public static CulverProcess startIn(Path checkout, String... arguments)
            throws IOException, InterruptedException {
        return launchIn(checkout, arguments).awaitReady();
    }

    private static CulverProcess launchIn(Path checkout, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(checkout.resolve("culver").toString()));
        command.addAll(List.of(arguments));
        var program = new ProcessBuilder(command);
        program.environment().put("CULVER_JAVA_OPTS", "-Xmx512m " + BriefJvm.TEXT);
        return launch(program);
    }

    CulverProcess awaitReady() throws InterruptedException {
        if (!started.await(START.toSeconds(), TimeUnit.SECONDS) || !isReady) {
            String threads = ended.getCount() == 0 ? "" : ThreadDump.of(process);
            process.destroyForcibly();
            throw new IllegalStateException("culver did not become ready:\n" + output() + threads);
        }
        return this;
    }

    /** Collects the output, and detects that the program is ready or has ended. */
    private void watch() {
        try (BufferedReader lines = process.inputReader();
                var log = Files.newBufferedWriter(output)) {
            String line = lines.readLine();
            while (line != null) {
                log.write(line + "\n");
                log.flush();
                if (line.equals("ready")) {
                    isReady = true;
                    started.countDown();
                }
                line = lines.readLine();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            ended.countDown();
            started.countDown(); // without being ready
        }
    }

    /** Waits until the program has printed the text. */
    public void awaitOutput(String text) {
        long end = System.nanoTime() + START.toNanos();
        while (!output().contains(text)) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("culver did not print " + text + ":\n" + output());
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the process by SIGKILL. */
    public void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor();
    }

    /** Makes the process hang: its connections stay open, and it does not answer. */
    void pause() throws IOException, InterruptedException {
        signal("-STOP");
    }

    /** Ends {@link #pause()}. */
    void resume() throws IOException, InterruptedException {
        signal("-CONT");
    }

    private void signal(String signal) throws IOException, InterruptedException {
        var _ = new ProcessBuilder("kill", signal, Long.toString(process.pid())).start().waitFor();
    }

    /** Ends the process by SIGTERM, and returns its exit code. */
    @CanIgnoreReturnValue
    public int stop() throws InterruptedException {
        var _ = process.toHandle().destroy(); // Process.destroy would close the output
        return exit();
    }

    /** Waits until the process ends, with a time limit, and returns its exit code. */
    int exit() throws InterruptedException {
        if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException(
                    "culver did not stop:\n" + output() + ThreadDump.of(process));
        }
        ended.await();
        return process.exitValue();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** Reserves a port that stays free even while no process listens there. */
    public static int freePort() {
        return ReservedPort.next();
    }

    static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** Connects, and logs in to the account. */
    public static ImapClient logIn(int port) {
        ImapClient client = ImapClient.connect(loopback(port));
        client.read();
        client.login(ACCOUNT, PASSWORD).orThrow();
        return client;
    }
}
