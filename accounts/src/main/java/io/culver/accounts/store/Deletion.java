package io.culver.accounts.store;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The record of a deleted account whose data still exist.
 *
 * @param entry the login name, to restore it
 * @param time in whole milliseconds, as stores keep it
 */
public record Deletion(DirectoryEntry entry, Instant time) {
    public Deletion {
        time = time.truncatedTo(ChronoUnit.MILLIS);
    }
}
