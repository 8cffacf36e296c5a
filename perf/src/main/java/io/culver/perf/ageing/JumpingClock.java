package io.culver.perf.ageing;

import io.culver.perf.server.LocalCommands;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The wall clock of a JVM and of all its children. Monotonic time does not jump, so time-outs stay
 * as they are.
 */
final class JumpingClock {
    private static final String STATE = "ageing.clock";

    private final ByteBuffer seconds;

    /** Only in a JVM that {@link #run} has started. */
    JumpingClock() throws IOException {
        try (var file =
                FileChannel.open(
                        Path.of(System.getProperty(STATE)),
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE)) {
            seconds =
                    file.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES)
                            .order(ByteOrder.nativeOrder());
        }
    }

    static boolean isLoaded() {
        return System.getProperty(STATE) != null;
    }

    /**
     * Runs a main class in a JVM with such a clock, and returns its exit code. Needs {@code cc}.
     */
    static int run(Class<?> program, List<String> arguments, Path directory)
            throws IOException, InterruptedException {
        Path state = Files.write(directory.resolve("clock.state"), new byte[Long.BYTES]);
        List<String> command =
                new ArrayList<>(
                        List.of(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-Xmx4g",
                                "-XX:TieredStopAtLevel=1",
                                "--enable-native-access=ALL-UNNAMED",
                                "-D" + STATE + "=" + state,
                                "-Dculver.revision="
                                        + System.getProperty("culver.revision", "unknown"),
                                "-cp",
                                System.getProperty("java.class.path"),
                                program.getName()));
        command.addAll(arguments);
        var child = new ProcessBuilder(command).inheritIO();
        child.environment().put("LD_PRELOAD", compile(state).toString());
        Process process = child.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(process)));
        return process.waitFor();
    }

    private static void end(Process process) {
        process.destroy();
        var _ = process.onExit().join();
    }

    private static Path compile(Path state) throws IOException, InterruptedException {
        Path source = state.resolveSibling("clock.c");
        Path library = state.resolveSibling("clock.so");
        try (InputStream in =
                Objects.requireNonNull(JumpingClock.class.getResourceAsStream("clock.c"))) {
            Files.copy(in, source);
        }
        LocalCommands.run(
                List.of(
                        "cc",
                        "-std=gnu23",
                        "-O2",
                        "-shared",
                        "-fPIC",
                        "-DSTATE=\"" + state + '"',
                        "-o",
                        library.toString(),
                        source.toString()),
                state.resolveSibling("cc.log"),
                Duration.ofMinutes(1));
        return library;
    }

    void jump(Duration time) {
        seconds.putLong(0, seconds.getLong(0) + time.toSeconds());
    }
}
