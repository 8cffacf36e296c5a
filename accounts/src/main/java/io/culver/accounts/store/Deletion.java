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

    /**
     * The record of an account that is gone for everybody. Only a legal hold may still keep its
     * data.
     */
    public static Deletion erased(DirectoryEntry entry) {
        return new Deletion(entry, Instant.EPOCH);
    }

    /** The record of an account that cannot be undeleted, and whose rest the next sweep removes. */
    public static Deletion givenUp(DirectoryEntry entry) {
        return new Deletion(entry, Instant.EPOCH.plusMillis(1));
    }

    /** The same for an account that was erased before an arrival has begun to replace it. */
    public static Deletion givenUpAfterErasure(DirectoryEntry entry) {
        return new Deletion(entry, Instant.EPOCH.plusMillis(2));
    }

    public boolean isGivenUp() {
        return equals(givenUp(entry)) || equals(givenUpAfterErasure(entry));
    }

    public boolean isErased() {
        return time.equals(Instant.EPOCH);
    }
}
