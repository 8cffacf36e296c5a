package io.culver.node.feature.spam;

import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.DataSize;
import io.culver.proto.log.LogText;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Teaches a filter by a program, which gets the verdict and the id as arguments, and the message on
 * its input.
 */
public final class LearningCommand implements SpamFilter {
    /** The exit code for a message that will never be learned: EX_DATAERR of sysexits.h. */
    private static final int REFUSED = 65;

    /** How long the end of the error output may follow that of the program. */
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    private final Path program;
    private final Duration timeout;
    private final Set<Process> running = ConcurrentHashMap.newKeySet();

    /**
     * Runs nothing yet.
     *
     * @param timeout after which the program is killed
     */
    public LearningCommand(Path program, Duration timeout) {
        this.program = program;
        this.timeout = timeout;
    }

    @Override
    public Outcome learn(Verdict verdict, String id, DataSize size, InputStream message)
            throws IOException {
        var command =
                new ProcessBuilder(program.toString(), verdict.word(), id)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        command.environment().keySet().removeIf(it -> it.startsWith("CULVER_")); // may be secrets
        Process process = command.start();
        running.add(process);
        try {
            var errors = new FutureTask<>(() -> errors(process));
            start(errors);
            start(() -> feed(message, process));
            if (!process.waitFor(timeout)) {
                throw new IOException(program + " does not end in time");
            }
            return switch (process.exitValue()) {
                case 0 -> Outcome.LEARNED;
                case REFUSED -> Outcome.REFUSED;
                default ->
                        throw new IOException(
                                "%s ends with %s: %s"
                                        .formatted(program, process.exitValue(), text(errors)));
            };
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("Interrupted");
        } finally {
            running.remove(process);
            kill(process);
        }
    }

    /** Pipes block the carrier of a virtual thread. */
    private static void start(Runnable task) {
        Thread.ofPlatform().daemon().name("spam-command").start(task);
    }

    /** The input ends only after the whole message: a program that got a part is killed. */
    private static void feed(InputStream message, Process process) {
        byte[] piece = new byte[MailboxLimits.CHUNK_OCTETS];
        try (OutputStream input = process.getOutputStream()) {
            for (int count = read(message, piece, process);
                    count >= 0;
                    count = read(message, piece, process)) {
                input.write(piece, 0, count);
            }
        } catch (IOException _) {
            // A program need not read all of its input. Its exit code decides.
        }
    }

    private static int read(InputStream message, byte[] into, Process process) {
        try {
            return message.read(into);
        } catch (IOException | RuntimeException _) {
            kill(process);
            return -1;
        }
    }

    private static String errors(Process process) throws IOException {
        try (InputStream errors = process.getErrorStream()) {
            byte[] first = errors.readNBytes(SpamLimits.SHOWN_ANSWER);
            errors.transferTo(OutputStream.nullOutputStream());
            return new String(first, StandardCharsets.UTF_8).strip();
        }
    }

    private static String text(Future<String> errors) throws InterruptedException {
        try {
            return LogText.of(
                    errors.get(LAST_WORDS.toMillis(), TimeUnit.MILLISECONDS),
                    SpamLimits.SHOWN_ANSWER);
        } catch (ExecutionException | TimeoutException _) {
            return "";
        }
    }

    /** The program first: a script could take the end of its child for success. */
    private static void kill(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> children = process.descendants().toList();
            process.toHandle().destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Override
    public void close() {
        running.forEach(LearningCommand::kill);
    }
}
