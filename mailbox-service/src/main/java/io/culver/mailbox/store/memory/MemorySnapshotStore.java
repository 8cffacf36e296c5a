package io.culver.mailbox.store.memory;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.runtime.WritePermit;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Checkpoint objects in memory. */
public final class MemorySnapshotStore implements SnapshotStore {
    private record Key(AccountId account, ObjectId id) {}

    private final Map<Key, Octets> objects = new ConcurrentHashMap<>();

    @Override
    public void put(AccountId account, ObjectId id, Octets object) {
        WritePermit.use();
        CallSizes.checkObject(object);
        objects.put(new Key(account, id), object);
    }

    @Override
    public Octets get(AccountId account, ObjectId id) {
        Octets object = objects.get(new Key(account, id));
        if (object == null) {
            throw new MailException(MailError.CORRUPTION, "An object of a checkpoint is missing");
        }
        return object;
    }

    @Override
    public List<ObjectId> list(AccountId account) {
        return objects.keySet().stream()
                .filter(it -> it.account.equals(account))
                .map(Key::id)
                .toList();
    }

    @Override
    public void delete(AccountId account, Collection<ObjectId> ids) {
        WritePermit.use();
        ids.forEach(id -> objects.remove(new Key(account, id)));
    }

    @Override
    public Duration deletionDelay() {
        return Duration.ZERO;
    }

    @Override
    public void requireRoomForCopies() {}
}
