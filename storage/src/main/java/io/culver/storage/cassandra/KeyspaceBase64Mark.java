package io.culver.storage.cassandra;

import io.culver.model.MailException;
import io.culver.storage.Base64Mark;
import java.time.Duration;

/**
 * The mark of a keyspace. Until it is set, it is read again once a minute: a node that learns of it
 * late only writes the old format for longer. Thread-safe.
 */
public final class KeyspaceBase64Mark implements Base64Mark {
    private static final Duration KEPT = Duration.ofMinutes(1);

    private final CqlClient client;
    private final VersionMark row;
    private volatile boolean isSet;
    private volatile long readAt = System.nanoTime();

    public KeyspaceBase64Mark(CqlClient client) {
        this.client = client;
        row = new VersionMark(client, SchemaMigrator.DECODES_BASE64);
        isSet = isSeenAsSet();
    }

    @Override
    public boolean isSet() {
        if (!isSet && System.nanoTime() - readAt > KEPT.toNanos()) {
            readAt = System.nanoTime();
            if (isSeenAsSet()) {
                isSet = true;
            }
        }
        return isSet;
    }

    /** The replicas of this one row must not decide whether a node starts, or stores mail. */
    private boolean isSeenAsSet() {
        try {
            return row.isSet();
        } catch (MailException _) {
            return false;
        }
    }

    /** Shuts earlier versions out first. */
    @Override
    public void set() {
        new VersionMark(client, SchemaMigrator.NEEDS_07).set(true);
        row.set(true);
        isSet = true;
    }
}
