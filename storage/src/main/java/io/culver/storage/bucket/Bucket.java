package io.culver.storage.bucket;

import io.culver.model.Octets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A bucket of object storage. Thread-safe; calls block, and fail with {@link BucketException}.
 *
 * <p>Callers assume one thing only: an object stays if it was read whole some time after it was
 * written. Until then it may be hidden or lost. Lists may be stale, and a call that failed may take
 * effect later.
 */
public interface Bucket extends AutoCloseable {
    /** How messages name it. */
    String name();

    /** Writes an object that consists of these pieces. */
    void put(String object, List<Octets> pieces);

    /**
     * Reads a range of an object; empty if there is no such object.
     *
     * @param length at least 1; fewer octets are returned if the object ends before
     */
    Optional<Download> get(String object, long offset, int length);

    /** Visits the objects whose names begin with a prefix, in the order of their names. */
    void list(String prefix, Consumer<Listed> visitor);

    /** Deletes an object; succeeds if it does not exist. */
    void delete(String object);

    /** Asks for the bucket's rules, and whether it keeps versions. */
    BucketPolicy policy();

    @Override
    void close();

    /**
     * A range of an object.
     *
     * @param modified when the object was written, by the server's clock
     * @param time of the response, by the same clock
     * @param expires whether the server reports that a rule will delete the object
     */
    record Download(Octets octets, Instant modified, Instant time, boolean expires) {}

    /** An object in a list. */
    record Listed(String object, long octets) {}
}
