package io.culver.mailbox.owner;

import io.culver.mailbox.domain.ObjectId;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Writes the objects of one checkpoint and keeps a list of them. */
final class ObjectWriter {
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final List<ObjectId> written = new ArrayList<>();
    private long octets;

    ObjectWriter(AccountId account, OwnerEnvironment environment) {
        this.account = account;
        this.environment = environment;
    }

    record Written(ObjectId id, int octets) {}

    /** Writes an object under a new id, which its encoding includes. */
    Written write(Function<ObjectId, Octets> encode) {
        ObjectId id = new ObjectId(environment.newId());
        Octets object = encode.apply(id);
        written.add(id);
        octets += object.size();
        environment.snapshots().put(account, id, object);
        return new Written(id, object.size());
    }

    /** The objects written: to be deleted if the checkpoint is not installed. */
    List<ObjectId> written() {
        return written;
    }

    /** The size of all objects written. */
    long octets() {
        return octets;
    }
}
