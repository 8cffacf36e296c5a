package io.culver.standalone.backup;

import io.culver.file.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * The file {@code STORE}: the random id of the store that was backed up. Backups before 0.7 have
 * none.
 */
final class StoreIdFile {
    private static final String FILE = "STORE";

    private StoreIdFile() {}

    static void write(Path backup, UUID store) throws IOException {
        PrivateFiles.write(backup.resolve(FILE), store + "\n");
    }

    /** Absent if the file is missing or damaged. */
    static Optional<UUID> read(Path backup) throws IOException {
        try {
            return Optional.of(
                    UUID.fromString(
                            Files.readString(backup.resolve(FILE), StandardCharsets.ISO_8859_1)
                                    .strip()));
        } catch (NoSuchFileException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
