package io.culver.storage.embedded;

import io.culver.file.DurableFiles;
import io.culver.file.PrivateFiles;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.StoreBackup;
import io.culver.storage.StoreNotes;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * Copies an embedded store by a checkpoint of RocksDB: it links the files on the same file system,
 * and copies them elsewhere. The copy gets its name when it is on the disk, and has passed a {@link
 * BackupCheck}.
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
    public synchronized Disk writeTo(Path directory) {
        if (Files.exists(directory)) {
            throw new MailException(MailError.ALREADY_EXISTS, directory + " exists already");
        }
        Path part = directory.resolveSibling(directory.getFileName() + ".part");
        try {
            PrivateFiles.deleteDirectory(part);
            PrivateFiles.createDirectories(part);
            boolean neededBucket = marks.isSet();
            Disk disk = database.sharesDiskWith(part) ? Disk.OF_STORE : Disk.OTHER;
            // Its links would keep the files of deleted mail.
            if (disk == Disk.OF_STORE && database.admitted().isShort()) {
                throw new MailException(
                        MailError.UNAVAILABLE,
                        "The store's disk is nearly full: write the backup to another disk");
            }
            database.copyTo(DataDirectory.database(part));
            // While the copy was made, marks may have been set, and mail returned from the bucket.
            StoreFormat format = marks.format();
            var check = new BackupCheck(part);
            verify(check);
            nameParent(part, directory);
            // Last, as no Culver starts on an interrupted copy that lacks the format.
            PrivateFiles.write(part.resolve(Recovery.BACKUP), "");
            (neededBucket ? format.with(StoreFormat.Flag.BUCKET) : format).write(part);
            check.mark();
            DurableFiles.rename(part, directory);
            return disk;
        } catch (IOException e) {
            throw new MailException(MailError.UNAVAILABLE, failure(directory, e));
        } finally {
            discard(part);
        }
    }

    /** A store whose disk is too full for its id needs its backup all the more. */
    private void nameParent(Path part, Path directory) {
        try {
            new NoteFiles(part)
                    .write(
                            StoreNotes.Note.BACKUPS,
                            String.valueOf(directory.toAbsolutePath().normalize().getParent()));
            marks.succession().nameAsParentOf(new NoteFiles(part));
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.UNAVAILABLE);
        }
    }

    private void verify(BackupCheck check) throws IOException {
        List<Path> damaged = check.damagedValues(database::isSound);
        List<Path> originals =
                damaged.stream()
                        .map(database::originalOf)
                        .filter(it -> !database.isSound(it) && Files.exists(it))
                        .toList();
        if (!originals.isEmpty()) {
            throw refusal(
                    BackupCheck.damaged(originals)
                            + "; keep your earlier backups, and run 'culver account verify --all --content'");
        }
        if (!damaged.isEmpty()) {
            throw refusal(BackupCheck.damaged(damaged) + "; check the disk of the backup");
        }
        try {
            check.requireComplete();
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            throw refusal(failure.getMessage() + "; check that file in the store, and both disks");
        }
    }

    private static MailException refusal(String damage) {
        return new MailException(MailError.CORRUPTION, "No backup was made: " + damage);
    }

    /** An unfinished copy may have filled the disk. */
    private static void discard(Path part) {
        try {
            PrivateFiles.deleteDirectory(part);
        } catch (IOException _) {
            // The next backup of this name deletes it.
        }
    }

    /** Who may write where matters only if the path is the cause, as in systemd's sandbox. */
    private static String failure(Path directory, IOException e) {
        String reason = reason(e);
        if (e instanceof AccessDeniedException
                || e instanceof NoSuchFileException
                || reason.endsWith("Not a directory")
                || reason.contains("Read-only file system")) {
            return "The service, which runs as user %s, cannot write %s: %s; %s"
                    .formatted(System.getProperty("user.name"), directory, reason, WHERE);
        }
        return "No backup was made in %s: %s".formatted(directory, reason);
    }

    /** For these failures, Java gives only the path. */
    private static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException it -> "no permission for " + it.getFile();
            case NoSuchFileException it -> it.getFile() + " does not exist";
            case FileAlreadyExistsException it -> it.getFile() + " is in the way";
            default -> String.valueOf(e.getMessage());
        };
    }
}
