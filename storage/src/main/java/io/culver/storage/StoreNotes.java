package io.culver.storage;

import java.util.Map;
import java.util.Optional;

/**
 * The few texts that a store has about itself. Unlike its data, they are not in its backups, and
 * another store nearby can read and write them. Calls fail with {@code UNAVAILABLE}.
 */
public interface StoreNotes {
    enum Note {
        /** The store's random id. */
        ID,
        /** The id and place of the store whose backup this one was restored from. */
        PARENT,
        /** The parent's id, once this store has taken its place. */
        REPLACES,
        /** The id and place of the store that has taken this one's place. */
        SUCCESSOR,
        /** The directory of an embedded store that its last backup names. */
        PLACE,
        /**
         * The directory in which the backup was written that an embedded store was restored from.
         */
        BACKUPS,
        /** The datacenter in which the operator wants the store to be written. */
        HOME,
        /** The datacenter in which it was last served. */
        SERVED_IN
    }

    /** Whether a process serves a store. */
    enum Use {
        SERVED,
        UNUSED,
        /** Its processes may be of a release that does not show itself. */
        UNKNOWN
    }

    /** The keyspace or directory. */
    String place();

    Map<Note, String> read();

    /** The same for a process that serves the store, which {@link #use} then finds. */
    default Map<Note, String> readAsServer() {
        return read();
    }

    void write(Note note, String text);

    /** Absent if there is no store at that place that this process may use. */
    Optional<StoreNotes> at(String place);

    /** May take half a minute. */
    Use use();

    /** What an operator does to remove {@link Note#SUCCESSOR}. */
    String wayBack();

    /** The datacenter of this process, if the store may be written in only one. */
    default Optional<String> datacenter() {
        return Optional.empty();
    }
}
