package io.culver.perf.server;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Counts and delays the calls of {@code fsync} and {@code fdatasync} of one server, by a library
 * that its processes load.
 */
public final class Syncs {
    private static final int COUNT_AT = 0;
    private static final int DELAY_AT = Long.BYTES;

    private final Path library;
    private final ByteBuffer state;

    /** Compiles the library into this directory, with {@code cc}. */
    Syncs(Path directory) throws IOException, InterruptedException {
        Path source = Files.createDirectories(directory).resolve("syncs.c");
        Path file = Files.write(directory.resolve("syncs.state"), new byte[2 * Long.BYTES]);
        Files.setPosixFilePermissions(
                file, PosixFilePermissions.fromString("rw-rw-rw-")); // peers change their user
        library = directory.resolve("syncs.so");
        try (InputStream in = Objects.requireNonNull(Syncs.class.getResourceAsStream("syncs.c"))) {
            Files.copy(in, source);
        }
        LocalCommands.run(
                List.of(
                        "cc",
                        "-std=gnu23",
                        "-O2",
                        "-shared",
                        "-fPIC",
                        "-DSTATE=\"" + file + '"',
                        "-o",
                        library.toString(),
                        source.toString()),
                directory.resolve("cc.log"),
                Duration.ofMinutes(1));
        try (var channel =
                FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            state =
                    channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size())
                            .order(ByteOrder.nativeOrder());
        }
    }

    Map<String, String> environment() {
        return Map.of("LD_PRELOAD", library.toString());
    }

    long count() {
        return state.getLong(COUNT_AT);
    }

    /** Adds this time to each sync from now on. */
    public void delay(Duration time) {
        state.putLong(DELAY_AT, time.toNanos());
    }
}
