package io.culver.storage.embedded;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** The column families, one for each kind of row. */
public enum ColumnFamily {
    /** Small tables. See {@link SmallTable}. */
    DEFAULT,
    /** Log entries and heads. See {@code EmbeddedAccountLog}. */
    LOG,
    /** Checkpoint objects. See {@code EmbeddedSnapshotStore}. */
    OBJECT,
    /** Message metas. See {@code EmbeddedMessageStore}. */
    META,
    /** Chunks of messages. See {@code EmbeddedBlobStore}. */
    CHUNK,
    /** Login names and deletions. See {@code EmbeddedAccountDirectory}. */
    DIRECTORY,
    /** Index manifests. See {@code EmbeddedIndexManifests}. */
    INDEX;

    /** RocksDB's number of the family: it creates them in this order. */
    int id() {
        return List.of(values()).indexOf(this);
    }

    /** The name in the database files, which must not change. */
    byte[] storedName() {
        String name =
                switch (this) {
                    case DEFAULT -> "default";
                    case LOG -> "log";
                    case OBJECT -> "object";
                    case META -> "meta";
                    case CHUNK -> "chunk";
                    case DIRECTORY -> "directory";
                    case INDEX -> "index";
                };
        return name.getBytes(StandardCharsets.US_ASCII);
    }
}
