package io.culver.storage;

import io.culver.file.Presence;
import io.culver.file.PrivateFiles;
import io.culver.model.UncheckedIo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The file by which a backup that needs a bucket says until when it finds its objects there. */
public final class BackupExpiry {
    private static final String FILE = "RESTORABLE-UNTIL";

    private BackupExpiry() {}

    public static void write(Path backup, Instant until) {
        UncheckedIo.run(() ->
                PrivateFiles.write(
                        backup.resolve(FILE), until.truncatedTo(ChronoUnit.SECONDS) + "\n"));
    }

    /** Empty if the backup needs no bucket. */
    public static Optional<Instant> read(Path backup) throws IOException {
        Path file = backup.resolve(FILE);
        try {
            return Presence.exists(file)
                    ? Optional.of(Instant.parse(Files.readString(file).strip()))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            throw new IOException(file + " is damaged", e);
        }
    }
}
