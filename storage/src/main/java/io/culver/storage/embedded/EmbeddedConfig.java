package io.culver.storage.embedded;

import io.culver.model.DataSize;
import io.culver.runtime.memory.HeapShare;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Directory and memory of an embedded store.
 *
 * @param directory created if it does not exist; used by one process at a time
 * @param blockCache memory for cached blocks
 * @param writeBuffers memory for writes that are not in a table file yet
 * @param scrubInterval between two rewrites of the files, which remove deleted data; zero for none
 */
public record EmbeddedConfig(
        Path directory, DataSize blockCache, DataSize writeBuffers, Duration scrubInterval) {

    /** A store that is scrubbed each week. */
    public static EmbeddedConfig in(Path directory) {
        // A small heap stands for a small machine.
        long buffers = Math.clamp(HeapShare.WRITE_BUFFERS.size().octets(), 16L << 20, 64L << 20);
        return new EmbeddedConfig(
                directory, DataSize.ofMebibytes(64), new DataSize(buffers), Duration.ofDays(7));
    }
}
