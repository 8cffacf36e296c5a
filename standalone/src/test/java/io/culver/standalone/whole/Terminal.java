package io.culver.standalone.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** One shell into which a reader types commands, one after the other. */
final class Terminal implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String EXIT = "the command has ended with ";

    private final Process shell;
    private final Writer keyboard;
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

    Terminal(Path directory, Map<String, String> variables) throws IOException {
        var builder = new ProcessBuilder(Programs.require("bash")).directory(directory.toFile());
        builder.environment().putAll(variables);
        shell = builder.redirectErrorStream(true).start();
        keyboard = shell.outputWriter();
        Thread.ofPlatform().daemon().start(() -> shell.inputReader().lines().forEach(lines::add));
    }

    /** Runs a command that must succeed, and returns all that has appeared meanwhile. */
    @CanIgnoreReturnValue
    String run(String command) throws IOException, InterruptedException {
        type(command + "\necho \"" + EXIT + "$?\"");
        String output = readThrough(EXIT);
        int end = output.lastIndexOf(EXIT);
        assertEquals(EXIT + "0\n", output.substring(end), () -> command + "\n" + output);
        return output.substring(0, end);
    }

    /** Runs a command that ends with an ampersand, and returns its output through {@code ready}. */
    String start(String command) throws IOException, InterruptedException {
        type(command);
        return readThrough("ready");
    }

    private void type(String text) throws IOException {
        keyboard.write(text + "\n");
        keyboard.flush();
    }

    private String readThrough(String beginning) throws InterruptedException {
        var output = new StringBuilder();
        while (true) {
            String line = lines.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (line == null) {
                throw new AssertionError("no line begins with '" + beginning + "':\n" + output);
            }
            if (!line.matches("\\S*bash: line \\d+: +\\d+ Killed .*")) { // comes at any time
                output.append(line).append('\n');
            }
            if (line.startsWith(beginning)) {
                return output.toString();
            }
        }
    }

    @Override
    public void close() {
        for (ProcessHandle child : shell.descendants().toList()) {
            child.destroyForcibly();
            var _ = child.onExit().join();
        }
        shell.destroyForcibly();
    }
}
