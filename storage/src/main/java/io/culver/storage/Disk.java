package io.culver.storage;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * The upkeep of a store's files, whatever data they hold.
 *
 * @param freeing frees the disk of deleted chunks now, if the store can; may take minutes
 * @param scrub of the whole store; absent if the files are not this process's
 * @param compaction absent if the store needs no operator for that
 * @param writes never writes itself
 */
public record Disk(
        Runnable freeing,
        Optional<FileScrub> scrub,
        Optional<Compaction> compaction,
        Supplier<WriteCondition> writes) {
    public static final Disk NONE = new Disk(() -> {}, Optional.empty(), Optional.empty());

    /** Of a store whose files are not this process's. */
    public Disk(Runnable freeing, Optional<FileScrub> scrub, Optional<Compaction> compaction) {
        this(freeing, scrub, compaction, () -> WriteCondition.SOUND);
    }
}
