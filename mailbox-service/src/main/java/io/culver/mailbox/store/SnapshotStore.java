package io.culver.mailbox.store;

import io.culver.mailbox.domain.ObjectId;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/** The objects of checkpoints. Each is written once under a unique id and deleted as a whole. */
public interface SnapshotStore {
    /** Stores an object of at most 16 MiB. Durable when it returns. */
    void put(AccountId account, ObjectId id, Octets object);

    /** Returns an object. Fails with {@code CORRUPTION} if it does not exist. */
    Octets get(AccountId account, ObjectId id);

    /** Lists the ids of all objects of an account, in no particular order. */
    List<ObjectId> list(AccountId account);

    /** Deletes objects; succeeds if some do not exist. */
    void delete(AccountId account, Collection<ObjectId> ids);

    /**
     * How long an object must stay after the last checkpoint that needs it was replaced: a backup
     * may copy the objects that much later than the logs.
     */
    Duration deletionDelay();

    /** Fails with {@code UNAVAILABLE} if the disk has no room for accounts to grow by copies. */
    void requireRoomForCopies();
}
