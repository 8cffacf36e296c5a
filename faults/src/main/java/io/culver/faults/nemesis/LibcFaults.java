package io.culver.faults.nemesis;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;

/**
 * Slows down {@code fsync} and moves the clock of running processes. A C library, loaded by
 * LD_PRELOAD, replaces these functions and reads its settings from a file at each call. The library
 * also binds a process's connections to an address of its own, because Cassandra does not.
 */
final class LibcFaults {
    private static final int DELAY_AT = 0;
    private static final int OFFSET_AT = Long.BYTES;
    private static final int SIZE = 2 * Long.BYTES;

    private final Path library;
    private final Path file;

    private LibcFaults(Path library, Path file) {
        this.library = library;
        this.file = file;
    }

    /** Compiles the library, which needs GCC 16 as {@code cc}. */
    static LibcFaults prepare(Path folder) throws IOException, InterruptedException {
        Path source = folder.resolve("libc_faults.c");
        Path library = folder.resolve("libc_faults.so");
        try (InputStream in = LibcFaults.class.getResourceAsStream("libc_faults.c")) {
            if (in == null) {
                throw new IOException("libc_faults.c is not on the class path");
            }
            Files.write(source, in.readAllBytes());
        }
        SystemCommands.run(
                "cc",
                "-std=gnu23",
                "-O2",
                "-shared",
                "-fPIC",
                "-o",
                library.toString(),
                source.toString());
        Path file = folder.resolve("libc_faults.settings");
        Files.write(file, new byte[SIZE]);
        return new LibcFaults(library, file);
    }

    /**
     * The environment variables that load the library into a process.
     *
     * @param source the local address of its connections on loopback
     */
    Map<String, String> environment(String source) {
        return Map.of(
                "LD_PRELOAD",
                library.toString(),
                "CULVER_FAULT_SETTINGS",
                file.toString(),
                "CULVER_STORM_SOURCE",
                source);
    }

    /** Delays each {@code fsync} by this time. */
    void delaySync(Duration time) {
        write(DELAY_AT, time.toMillis());
    }

    /**
     * Sets how far the wall clock is ahead; negative if it is behind. The monotonic clock stays
     * right.
     */
    void moveClock(Duration offset) {
        write(OFFSET_AT, offset.toMillis());
    }

    private void write(int at, long value) {
        ByteBuffer octets = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.nativeOrder());
        octets.putLong(value).flip();
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            out.write(octets, at);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the settings of the C library", e);
        }
    }
}
