package io.culver.storage.embedded;

import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.storage.UnusableStoreException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/** What RocksDB's failures mean for callers and operators. */
final class RocksFailures {
    /** RocksDB's text for a failure to write a file, but not for one to sync it. */
    private static final String APPENDING = "While appending to file";

    /** RocksDB's text for a lock that another process has, but not for a file it cannot open. */
    private static final String LOCKED = "While lock file";

    /** RocksDB's word for a record of the log. Its text for a malformed one names no file. */
    private static final String BATCH = "WriteBatch";

    private RocksFailures() {}

    static UnusableStoreException ofOpening(Path directory, RocksDBException e) {
        String reason = String.valueOf(e.getMessage());
        if (reason.contains(LOCKED)) {
            return DataDirectory.inUse(directory);
        }
        if (reason.contains("Permission denied")) {
            return DataDirectory.unusable(directory, new IOException(reason, e));
        }
        if (reason.contains(BATCH)) {
            return Inspection.beyondRepair(
                    "the write-ahead log (a file NUMBER.log) in %s has a malformed record (%s)"
                            .formatted(DataDirectory.database(directory), reason));
        }
        return isDamage(e.getStatus())
                ? Inspection.beyondRepair(reason + unreadableTables(directory))
                : new UnusableStoreException(
                        "data directory " + directory + " cannot be opened: " + reason, e);
    }

    /** RocksDB blames its manifest for some kinds of damage in a table. */
    private static String unreadableTables(Path directory) {
        try {
            return DataDirectory.tables(DataDirectory.database(directory)).stream()
                    .filter(it -> !opens(it))
                    .map(it -> "; " + it + " cannot be read")
                    .collect(Collectors.joining());
        } catch (IOException _) {
            return ""; // RocksDB's reason must do
        }
    }

    private static boolean opens(Path table) {
        try (var options = new Options();
                var reader = new SstFileReader(options)) {
            reader.open(table.toString());
            return true;
        } catch (RocksDBException _) {
            return false;
        }
    }

    /** The last part of a failure's text, which is the system's own, such as "I/O error". */
    static String error(String text) {
        return text.substring(text.lastIndexOf(':') + 1).strip();
    }

    static boolean isDamage(Status status) {
        return status.getCode() == Status.Code.Corruption;
    }

    /**
     * If the disk had no room for the batch, it is incomplete in the log and will be ignored. After
     * any other failure it may be complete, also if there was no room only when the log was synced.
     */
    static MailException ofSyncedWrite(Status status) {
        return isFull(status) && String.valueOf(status.getState()).contains(APPENDING)
                ? ofWrite(status)
                : new MailException(MailError.OUTCOME_UNKNOWN, "The store cannot write");
    }

    static MailException ofWrite(Status status) {
        return isFull(status)
                ? Cause.DISK_FULL.refusal()
                : new MailException(MailError.UNAVAILABLE, "The store cannot write");
    }

    private static boolean isFull(Status status) {
        return status.getSubCode() == Status.SubCode.NoSpace;
    }

    static MailException ofRead(Status status) {
        return isDamage(status)
                ? new MailException(MailError.CORRUPTION, "Stored data are damaged")
                : new MailException(MailError.UNAVAILABLE, "The store cannot read");
    }
}
