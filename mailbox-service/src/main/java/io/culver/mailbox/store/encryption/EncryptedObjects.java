package io.culver.mailbox.store.encryption;

import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** The objects of checkpoints and archives, encrypted. */
record EncryptedObjects(SnapshotStore stored, StoreCipher cipher) implements SnapshotStore {
    static Place place(AccountId account, ObjectId id) {
        return Place.of(Place.Kind.OBJECT, account, id.bits());
    }

    @Override
    public void put(AccountId account, ObjectId id, Octets object) {
        CallSizes.checkObject(object);
        stored.put(account, id, cipher.encrypt(place(account, id), object));
    }

    @Override
    public Octets get(AccountId account, ObjectId id) {
        return cipher.decrypt(place(account, id), stored.get(account, id));
    }

    @Override
    public List<ObjectId> list(AccountId account) {
        return stored.list(account);
    }

    @Override
    public void delete(AccountId account, Collection<ObjectId> ids) {
        stored.delete(account, ids);
    }

    @Override
    public Duration deletionDelay() {
        return stored.deletionDelay();
    }

    @Override
    public void requireRoomForCopies() {
        stored.requireRoomForCopies();
    }
}
