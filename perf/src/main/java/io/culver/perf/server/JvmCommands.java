package io.culver.perf.server;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Sends commands to the JVM of a server. */
final class JvmCommands {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private JvmCommands() {}

    /**
     * Returns the output of a command of {@code jcmd}.
     *
     * @param log a file for it
     */
    @CanIgnoreReturnValue
    static List<String> run(String command, ServerProcess server, Path log)
            throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        LocalCommands.run(List.of(jcmd, Long.toString(server.pid()), command), log, PATIENCE);
        return Files.readAllLines(log);
    }

    /** The KiB of live objects. A histogram counts only those, so it runs a full collection. */
    static long liveHeap(ServerProcess server, Path log) throws IOException, InterruptedException {
        String total = run("GC.class_histogram", server, log).getLast(); // instances, octets
        return Long.parseLong(total.split("\\s+", -1)[2]) / 1024;
    }
}
