package io.culver.file;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * Where a role keeps its {@link TemporaryFile}s.
 *
 * @param isStorePlain whether it is certain now that the files need no encryption
 */
public record TemporaryDirectory(Path path, BooleanSupplier isStorePlain) {
    public TemporaryFile open() throws IOException {
        return TemporaryFile.in(path, !isStorePlain.getAsBoolean());
    }
}
