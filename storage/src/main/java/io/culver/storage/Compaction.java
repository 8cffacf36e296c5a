package io.culver.storage;

import java.util.List;

/** How a store compacts its tables of mail. */
public interface Compaction {
    /** Those tables. */
    List<String> TABLES = List.of("blob_chunk", "message_meta", "slim_meta", "sort_keys");

    /** The tables whose files keep moved and deleted mail for a long time. */
    List<String> findUntuned();

    /**
     * Gives a table the compaction of a new one. Fails with {@code CANNOT} if the store refuses
     * that.
     */
    void tune(String table);
}
