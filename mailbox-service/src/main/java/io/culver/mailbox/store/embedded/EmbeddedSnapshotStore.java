package io.culver.mailbox.store.embedded;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.RowKeys;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/** Checkpoint objects in RocksDB, with the key {@code account object}. */
final class EmbeddedSnapshotStore implements SnapshotStore {
    /** The bounds of all object ids. Ids are random and never equal a bound. */
    private static final ObjectId FIRST = new ObjectId(new UUID(0, 0));

    private static final ObjectId LAST = new ObjectId(new UUID(-1, -1));

    private final Database database;

    EmbeddedSnapshotStore(Database database) {
        this.database = database;
    }

    @Override
    public void put(AccountId account, ObjectId id, Octets object) {
        CallSizes.checkObject(object);
        database.write(batch -> batch.put(ColumnFamily.OBJECT, key(account, id), object.toArray()));
    }

    @Override
    public Octets get(AccountId account, ObjectId id) {
        return database.get(ColumnFamily.OBJECT, key(account, id))
                .map(Octets::wrap)
                .orElseThrow(() ->
                        new MailException(
                                MailError.CORRUPTION, "An object of a checkpoint is missing"));
    }

    @Override
    public List<ObjectId> list(AccountId account) {
        return database.scan(
                ColumnFamily.OBJECT,
                key(account, FIRST),
                key(account, LAST),
                Integer.MAX_VALUE,
                (key, _) -> new ObjectId(RowKeys.id(key)));
    }

    /** Not synchronous: an object that reappears after a crash is deleted as an orphan. */
    @Override
    public void delete(AccountId account, Collection<ObjectId> ids) {
        database.deleteUnsynced(
                ColumnFamily.OBJECT,
                ids.size(),
                batch -> {
                    for (ObjectId id : ids) {
                        batch.delete(ColumnFamily.OBJECT, key(account, id));
                    }
                });
    }

    private static byte[] key(AccountId account, ObjectId id) {
        return RowKeys.of(account.value(), id.value());
    }

    @Override
    public void requireRoomForCopies() {
        database.admitted().requireRoomForCopies();
    }

    @Override
    public Duration deletionDelay() {
        return Duration.ZERO;
    }
}
