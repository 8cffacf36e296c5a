package io.culver.mailbox.store.cassandra;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** Checkpoint objects in Cassandra. */
final class CassandraSnapshotStore implements SnapshotStore {
    private final AccountObjectTable table;

    CassandraSnapshotStore(AccountObjectTable table) {
        this.table = table;
    }

    @Override
    public void put(AccountId account, ObjectId id, Octets object) {
        CallSizes.checkObject(object);
        table.insert(account, id, object.asReadOnlyBuffer());
    }

    @Override
    public Octets get(AccountId account, ObjectId id) {
        List<ByteBuffer> chunks = table.select(account, id);
        if (chunks.isEmpty()) {
            throw new MailException(MailError.CORRUPTION, "An object of a checkpoint is missing");
        }
        int size = chunks.stream().mapToInt(ByteBuffer::remaining).sum();
        ByteBuffer object = ByteBuffer.allocate(size);
        chunks.forEach(object::put);
        return Octets.wrap(object.array());
    }

    @Override
    public List<ObjectId> list(AccountId account) {
        return table.ids(account);
    }

    @Override
    public void delete(AccountId account, Collection<ObjectId> ids) {
        table.delete(account, ids);
    }

    @Override
    public Duration deletionDelay() {
        return BackupLimits.OBJECT_DELAY;
    }

    @Override
    public void requireRoomForCopies() {}
}
