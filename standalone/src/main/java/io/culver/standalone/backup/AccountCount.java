package io.culver.standalone.backup;

import io.culver.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file {@code ACCOUNTS}: how many there were just before the backup began. Backups of 0.3 have
 * none.
 */
final class AccountCount {
    private static final String FILE = "ACCOUNTS";

    private AccountCount() {}

    static void write(Path backup, long accounts) throws IOException {
        PrivateFiles.write(backup.resolve(FILE), accounts + "\n");
    }

    /** Zero if the file is missing or damaged: no restore fails for that. */
    static long read(Path backup) {
        try {
            return Long.parseLong(Files.readString(backup.resolve(FILE)).strip());
        } catch (IOException | NumberFormatException _) {
            return 0;
        }
    }
}
