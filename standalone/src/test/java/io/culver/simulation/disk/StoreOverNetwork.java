package io.culver.simulation.disk;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.mailbox.store.memory.SimpleMessageStore;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.Octets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The shared store as one node reaches it, over a link with delays and failures. */
public final class StoreOverNetwork {
    private StoreOverNetwork() {}

    /** The store of a node with this link. */
    public static Store of(SharedStore disk, StoreLink link) {
        return new Store(
                new LogOverNetwork(disk, link),
                snapshots(disk, link),
                messages(disk, link),
                blobs(disk, link),
                disk.store().indexManifests(),
                disk.store().parcels(),
                disk.store().retentions(),
                disk.store().uidls(),
                disk.store().expiries(),
                disk.store().positions(),
                disk.store().marks(),
                disk.store().accounts(),
                disk.store().disk(),
                disk.store().backup(),
                disk.store().lostChanges(),
                Optional.empty(),
                disk.store().layout(),
                () -> {});
    }

    private static SnapshotStore snapshots(SharedStore disk, StoreLink link) {
        SnapshotStore shared = disk.store().snapshots();
        return new SnapshotStore() {
            @Override
            public void put(AccountId account, ObjectId id, Octets object) {
                link.run(() -> shared.put(account, id, object));
            }

            @Override
            public Octets get(AccountId account, ObjectId id) {
                return link.call(() -> shared.get(account, id));
            }

            @Override
            public List<ObjectId> list(AccountId account) {
                return link.call(() -> shared.list(account));
            }

            @Override
            public void delete(AccountId account, Collection<ObjectId> ids) {
                link.run(() -> shared.delete(account, ids));
            }

            @Override
            public Duration deletionDelay() {
                return Duration.ZERO;
            }

            @Override
            public void requireRoomForCopies() {}
        };
    }

    private static MessageStore messages(SharedStore disk, StoreLink link) {
        MessageStore shared = disk.store().messages();
        return new SimpleMessageStore() {
            @Override
            public void put(AccountId account, EmailId id, MessageMeta meta) {
                link.run(() -> shared.put(account, id, meta));
            }

            @Override
            public MetaPage get(AccountId account, List<EmailId> ids) {
                return link.call(() -> shared.get(account, ids));
            }

            @Override
            public void delete(AccountId account, EmailId id) {
                link.run(() -> shared.delete(account, id));
            }

            @Override
            public Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids) {
                return link.call(() -> shared.sortKeys(account, ids));
            }

            @Override
            public ThreadLinks threads() {
                return shared.threads();
            }

            @Override
            public void putSortKeys(AccountId account, Map<EmailId, Octets> keys) {
                link.run(() -> shared.putSortKeys(account, keys));
            }
        };
    }

    private static BlobStore blobs(SharedStore disk, StoreLink link) {
        BlobStore shared = disk.store().blobs();
        return new BlobRows() {
            @Override
            public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
                link.run(() -> shared.putUnencrypted(blob, chunk, octets));
            }

            @Override
            public Octets getUnencrypted(BlobId blob, int chunk) {
                return link.call(() -> shared.getUnencrypted(blob, chunk));
            }

            @Override
            public void delete(BlobId blob, int chunks) {
                link.run(() -> shared.delete(blob, chunks));
            }
        };
    }
}
