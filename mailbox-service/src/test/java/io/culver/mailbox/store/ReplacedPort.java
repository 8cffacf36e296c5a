package io.culver.mailbox.store;

import java.util.Optional;

/** Copies of a store with another port, such as one that injects faults. */
public final class ReplacedPort {
    private ReplacedPort() {}

    public static Store in(Store store, AccountLog log) {
        return copy(store, log, store.messages(), store.blobs());
    }

    public static Store in(Store store, MessageStore messages) {
        return copy(store, store.accountLog(), messages, store.blobs());
    }

    public static Store in(Store store, BlobStore blobs) {
        return copy(store, store.accountLog(), store.messages(), blobs);
    }

    private static Store copy(Store store, AccountLog log, MessageStore messages, BlobStore blobs) {
        return new Store(
                log,
                store.snapshots(),
                messages,
                blobs,
                store.indexManifests(),
                store.parcels(),
                store.retentions(),
                store.uidls(),
                store.expiries(),
                store.positions(),
                store.marks(),
                store.accounts(),
                store.disk(),
                store.backup(),
                store.lostChanges(),
                Optional.empty(),
                store.layout(),
                store.onClose());
    }
}
