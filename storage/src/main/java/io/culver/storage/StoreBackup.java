package io.culver.storage;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.nio.file.Path;

/** Copies a whole store while it is used. */
@FunctionalInterface
public interface StoreBackup {
    /** For stores that are copied with tools of their own. */
    StoreBackup NONE =
            _ -> {
                throw new MailException(
                        MailError.CANNOT,
                        "This service stores mail in Cassandra: give its configuration by --config");
            };

    /** Where a backup is. */
    enum Disk {
        /** It would be lost with the store, and may share its files. */
        OF_STORE,
        OTHER
    }

    /**
     * Writes the state of one moment into a new directory, from which the store can be opened, and
     * verifies it. Fails with {@code ALREADY_EXISTS} if the directory exists; {@code CORRUPTION};
     * {@code UNAVAILABLE}.
     */
    @CanIgnoreReturnValue
    Disk writeTo(Path directory);
}
