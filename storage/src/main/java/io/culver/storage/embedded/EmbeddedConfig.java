package io.culver.storage.embedded;

import io.culver.model.DataSize;
import java.nio.file.Path;

/**
 * Directory and memory of an embedded store.
 *
 * @param directory created if it does not exist; used by one process at a time
 * @param blockCache memory for cached blocks
 * @param writeBuffers memory for writes that are not in a table file yet
 * @param upgradesFormat whether a store of an earlier format gets the latest one
 */
public record EmbeddedConfig(
        Path directory, DataSize blockCache, DataSize writeBuffers, boolean upgradesFormat) {
    public static EmbeddedConfig in(Path directory) {
        return new EmbeddedConfig(
                directory, DataSize.ofMebibytes(64), DataSize.ofMebibytes(64), false);
    }
}
