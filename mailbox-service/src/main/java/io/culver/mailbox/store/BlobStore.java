package io.culver.mailbox.store;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.Compaction;
import io.culver.storage.FileScrub;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The octets of messages and of search index files, in chunks. Each chunk is written once. The
 * chunks of a message are written before the log entry that refers to it.
 */
public interface BlobStore {
    /**
     * Whether the store compresses chunks of this size itself, so that the caller need not do it.
     */
    default boolean compresses(int octets) {
        return false;
    }

    /**
     * Stores a chunk that the store does not encrypt. Durable at the latest when a later append to
     * any account's log returns.
     */
    void put(BlobId blob, int chunk, Octets octets);

    /** Returns a chunk. Fails with {@code NO_SUCH_MESSAGE} if it does not exist. */
    Octets get(BlobId blob, int chunk);

    /**
     * As {@link #put(BlobId, int, Octets)}, for a chunk that the account's key encrypts, if it has
     * one.
     */
    default void put(AccountId account, BlobId blob, int chunk, Octets octets) {
        put(blob, chunk, octets);
    }

    /** Returns a chunk that was stored for this account. Fails as {@link #get(BlobId, int)}. */
    default Octets get(AccountId account, BlobId blob, int chunk) {
        return get(blob, chunk);
    }

    /**
     * Returns a chunk of a message, also one that is in object storage. Fails as {@link
     * #get(BlobId, int)}.
     */
    default Octets get(AccountId account, EmailId email, BlobId blob, int chunk) {
        return get(account, blob, chunk);
    }

    /** Frees the disk of deleted chunks now, if the store can. May take minutes. */
    default void freeDisk() {}

    /** Scrubs the files of the whole store. Absent if they are not this process's. */
    default Optional<FileScrub> scrub() {
        return Optional.empty();
    }

    /** The same store, but mail that only a bucket has fails with {@code UNAVAILABLE} at once. */
    default BlobStore withoutBuckets() {
        return this;
    }

    /** The same store without its cache, for those who read much, and each chunk once. */
    default BlobStore uncached() {
        return this;
    }

    /**
     * Returns the first chunks of these blobs, as far as they exist. Stores that are reached over a
     * network fetch them concurrently.
     */
    default Map<BlobId, Octets> beginnings(Collection<BlobId> blobs) {
        Map<BlobId, Octets> found = HashMap.newHashMap(blobs.size());
        for (BlobId blob : blobs) {
            try {
                found.put(blob, get(blob, 0));
            } catch (MailException failure) {
                failure.rethrowUnless(MailError.NO_SUCH_MESSAGE);
            }
        }
        return found;
    }

    /**
     * Returns the first chunks of these messages of an account, as far as they exist. Finds also
     * those that the {@link MessageStore} keeps with the metas. May leave out damaged ones, for
     * which {@code get} fails.
     *
     * @param messages with their sizes; a wrong size only makes the store look in the wrong place
     *     first
     */
    default Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> messages) {
        return beginnings(messages.values().stream().map(Blob::id).toList());
    }

    /** Deletes the first {@code chunks} chunks; succeeds if some do not exist. */
    void delete(BlobId blob, int chunks);

    /**
     * Deletes all chunks of these messages, also those that are kept with the metas. The metas
     * stay.
     */
    default void deleteOctets(AccountId account, Map<EmailId, Blob> messages) {
        messages.values().forEach(it -> delete(it.id(), it.chunks()));
    }

    /**
     * Deletes only what is kept with the metas, of messages that have got chunks of their own.
     * {@link #deleteOctets} looks in one place.
     */
    default void deleteBesideMetas(AccountId account, Collection<EmailId> messages) {}

    /** Absent if the store needs no operator for that. */
    default Optional<Compaction> compaction() {
        return Optional.empty();
    }
}
