package io.culver.storage;

import java.time.Instant;

/** Rewrites the files of a store, so that they no longer have deleted or overwritten data. */
public interface FileScrub {
    /**
     * Scrubs if the interval has passed since the last scrub began, or since the first call. May
     * take hours; reads and writes continue. Fails with {@code UNAVAILABLE} if the disk lacks the
     * room, and with {@code CORRUPTION} if a file is damaged.
     *
     * @return whether it was due
     */
    boolean runIfDue(Instant now);

    /** Scrubs now, but only the files with the registry, which have no messages. Fails likewise. */
    void runOnRegistry();
}
