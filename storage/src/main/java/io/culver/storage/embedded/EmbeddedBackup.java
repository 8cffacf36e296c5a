package io.culver.storage.embedded;

import io.culver.file.DurableFiles;
import io.culver.file.PrivateFiles;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.StoreBackup;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Copies an embedded store by a checkpoint of RocksDB: it links the files on the same file system,
 * and copies them elsewhere. The copy gets its name when it is complete and on the disk.
 */
public final class EmbeddedBackup implements StoreBackup {
    private static final String WHERE =
            "that of the Debian package may write below /var/backups/culver";

    private final Database database;
    private final FormatMarks marks;

    public EmbeddedBackup(Database database, FormatMarks marks) {
        this.marks = marks;
        this.database = database;
    }

    /** One at a time, as two with one name would write the same part. */
    @Override
    public synchronized void writeTo(Path directory) {
        if (Files.exists(directory)) {
            throw new MailException(MailError.ALREADY_EXISTS, directory + " exists already");
        }
        Path part = directory.resolveSibling(directory.getFileName() + ".part");
        try {
            PrivateFiles.deleteDirectory(part);
            PrivateFiles.createDirectories(part);
            boolean neededBucket = marks.isSet();
            // Its links would keep the files of deleted mail.
            if (database.sharesDiskWith(part) && database.admitted().isShort()) {
                discard(part);
                throw new MailException(
                        MailError.UNAVAILABLE,
                        "The store's disk is nearly full: write the backup to another disk");
            }
            database.copyTo(DataDirectory.database(part));
            // While the copy was made, marks may have been set, and mail returned from the bucket.
            StoreFormat format = marks.format();
            (neededBucket ? format.with(StoreFormat.Flag.BUCKET) : format).write(part);
            PrivateFiles.write(part.resolve(Recovery.BACKUP), "");
            DurableFiles.rename(part, directory);
        } catch (IOException e) {
            discard(part);
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "The service, which runs as user %s, cannot write %s: %s; %s"
                            .formatted(
                                    System.getProperty("user.name"), directory, reason(e), WHERE));
        }
    }

    /** It may have filled the disk. */
    private static void discard(Path part) {
        try {
            PrivateFiles.deleteDirectory(part);
        } catch (IOException _) {
            // The next backup of this name deletes it.
        }
    }

    /** Java gives only the path if a permission is missing. */
    private static String reason(IOException e) {
        return e instanceof AccessDeniedException denied
                ? "no permission for " + denied.getFile()
                : String.valueOf(e.getMessage());
    }
}
