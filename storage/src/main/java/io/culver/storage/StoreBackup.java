package io.culver.storage;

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

    /**
     * Writes the state of one moment into a new directory, from which the store can be opened.
     * Fails with {@code ALREADY_EXISTS} if the directory exists; {@code UNAVAILABLE}.
     */
    void writeTo(Path directory);
}
