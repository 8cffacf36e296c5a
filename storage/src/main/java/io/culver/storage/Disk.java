package io.culver.storage;

import java.util.Optional;

/**
 * The upkeep of a store's files, whatever data they hold.
 *
 * @param freeing frees the disk of deleted chunks now, if the store can; may take minutes
 * @param scrub of the whole store; absent if the files are not this process's
 * @param compaction absent if the store needs no operator for that
 */
public record Disk(Runnable freeing, Optional<FileScrub> scrub, Optional<Compaction> compaction) {
    public static final Disk NONE = new Disk(() -> {}, Optional.empty(), Optional.empty());
}
