package io.culver.testkit.disk;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Lets calls of a running process and its children fail, as a disk would. A C library, loaded by
 * LD_PRELOAD, replaces these functions, and reads one rule from a file.
 */
public final class WriteErrors {
    private static final String SOURCE = "write_errors.c";
    private static final int LEFT_AT = 0;
    private static final int HITS_AT = 4;
    private static final int CALL_AT = 8;
    private static final int ERROR_AT = 12;
    private static final int PATTERN_AT = 16;
    private static final int SIZE = PATTERN_AT + 1024;

    /** With the numbers of Linux. A sync that fails with EDQUOT loses all since the last one. */
    public enum Errno {
        ENOSPC(28),
        EDQUOT(122),
        EIO(5),
        EMFILE(24);

        private final int number;

        Errno(int number) {
            this.number = number;
        }
    }

    public enum Call {
        CREATE(0),
        WRITE(1),
        SYNC(2);

        private final int number;

        Call(int number) {
            this.number = number;
        }

        /** Those that the call can return. */
        public List<Errno> errors() {
            return this == CREATE
                    ? List.of(Errno.values())
                    : List.of(Errno.ENOSPC, Errno.EDQUOT, Errno.EIO);
        }
    }

    /**
     * What fails.
     *
     * @param pattern a shell's pattern for the thread's name, a space, and the file's path
     */
    public record Fault(String pattern, Call call, Errno error) {}

    private final Path library;
    private final Path file;
    private final ByteBuffer rule;

    private WriteErrors(Path library, Path file) throws IOException {
        this.library = library;
        this.file = file;
        try (var channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            rule =
                    channel.map(FileChannel.MapMode.READ_WRITE, 0, SIZE)
                            .order(ByteOrder.nativeOrder());
        }
    }

    /** Compiles the library, which needs GCC 16 as {@code cc}. */
    public static WriteErrors prepare(Path folder) throws IOException, InterruptedException {
        Path source = folder.resolve(SOURCE);
        Path library = folder.resolve("write_errors.so");
        try (InputStream in = WriteErrors.class.getResourceAsStream(SOURCE)) {
            Files.copy(Objects.requireNonNull(in, SOURCE), source);
        }
        Process compiler =
                new ProcessBuilder(
                                "cc",
                                "-std=gnu23",
                                "-shared",
                                "-fPIC",
                                "-o",
                                library.toString(),
                                source.toString())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (compiler.waitFor() != 0) {
            throw new IOException("cc failed: " + output);
        }
        return new WriteErrors(
                library, Files.write(folder.resolve("write_errors.rule"), new byte[SIZE]));
    }

    /** The rule of a process that was started with {@link #environment}, for that process. */
    public static WriteErrors ofThisProcess() throws IOException {
        return new WriteErrors(
                Path.of(Objects.requireNonNull(System.getenv("LD_PRELOAD"))),
                Path.of(Objects.requireNonNull(System.getenv("WRITE_ERRORS_RULE"))));
    }

    /** The environment variables that load the library into a process. */
    public Map<String, String> environment() {
        return Map.of("LD_PRELOAD", library.toString(), "WRITE_ERRORS_RULE", file.toString());
    }

    public void failOnce(Fault fault) {
        set(fault, 1);
    }

    /** Until the next rule, or the {@link #end}. */
    public void failAlways(Fault fault) {
        set(fault, Integer.MAX_VALUE);
    }

    private void set(Fault fault, int times) {
        rule.put(PATTERN_AT, (fault.pattern + "\0").getBytes(StandardCharsets.UTF_8))
                .putInt(CALL_AT, fault.call.number)
                .putInt(ERROR_AT, fault.error.number)
                .putInt(HITS_AT, 0)
                .putInt(LEFT_AT, times);
    }

    public void end() {
        rule.putInt(LEFT_AT, 0);
    }

    /** Whether a call has failed by the latest rule. */
    public boolean hasHit() {
        return rule.getInt(HITS_AT) > 0;
    }
}
