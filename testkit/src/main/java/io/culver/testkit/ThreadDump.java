package io.culver.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Shows where a Java process is that does not start or stop in time. */
public final class ThreadDump {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private ThreadDump() {}

    /**
     * The process's processor time and its threads, also the virtual ones; or why they are missing.
     */
    public static String of(Process process) throws InterruptedException {
        if (!process.isAlive()) {
            return "The process has ended with status " + process.exitValue();
        }
        String used =
                process.info()
                        .totalCpuDuration()
                        .map(it -> it.toSeconds() + " s")
                        .orElse("unknown");
        String title = "Threads of process " + process.pid() + " (processor time: " + used + "):\n";
        try {
            return title + threads(process);
        } catch (IOException e) {
            return title + "no dump: " + e.getMessage();
        }
    }

    private static String threads(Process process) throws IOException, InterruptedException {
        Path dump = Files.createTempFile("threads-", ".txt");
        try {
            var _ = jcmd(process, "Thread.dump_to_file -overwrite " + dump);
            // A Java 17 lacks that command, and has no virtual threads.
            return Files.size(dump) > 0 ? Files.readString(dump) : jcmd(process, "Thread.print");
        } finally {
            Files.delete(dump);
        }
    }

    private static String jcmd(Process process, String command)
            throws IOException, InterruptedException {
        String program = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Path output = Files.createTempFile("jcmd-", ".txt");
        Process jcmd =
                new ProcessBuilder(program, Long.toString(process.pid()), command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            if (!jcmd.waitFor(PATIENCE)) {
                throw new IOException("the JVM does not answer");
            }
            return Files.readString(output);
        } finally {
            jcmd.destroyForcibly();
            Files.delete(output);
        }
    }
}
