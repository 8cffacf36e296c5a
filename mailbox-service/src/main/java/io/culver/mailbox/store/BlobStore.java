package io.culver.mailbox.store;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import java.util.Collection;
import java.util.Map;

/**
 * The octets of messages and of search index files, in chunks. Each chunk is written once. The
 * chunks of a message are written before the log entry that refers to it.
 */
public interface BlobStore {
    /**
     * Whether the store compresses chunks of this size itself, so that the caller need not do it.
     */
    boolean compresses(int octets);

    /**
     * Stores a chunk, which the account's key encrypts if it has one. Durable at the latest when a
     * later append to any account's log returns.
     */
    void put(AccountId account, BlobId blob, int chunk, Octets octets);

    /** Returns a chunk of this account. Fails with {@code NO_SUCH_MESSAGE} if it does not exist. */
    Octets get(AccountId account, BlobId blob, int chunk);

    /**
     * Stores a chunk as it is, also in an encrypted store: for files that have keys of their own.
     */
    void putUnencrypted(BlobId blob, int chunk, Octets octets);

    /** Returns a chunk as it is stored. Fails as {@link #get(AccountId, BlobId, int)}. */
    Octets getUnencrypted(BlobId blob, int chunk);

    /**
     * Returns a chunk of a message, also one that is in object storage. Fails as {@link
     * #get(AccountId, BlobId, int)}.
     */
    Octets get(AccountId account, EmailId email, BlobId blob, int chunk);

    /** The same store, but mail that only a bucket has fails with {@code UNAVAILABLE} at once. */
    BlobStore withoutBuckets();

    /** The same store without its cache, for those who read much, and each chunk once. */
    BlobStore uncached();

    /**
     * Returns the first chunks of these messages of an account, as far as they exist. Finds also
     * those that the {@link MessageStore} keeps with the metas. May leave out damaged ones, for
     * which {@code get} fails.
     *
     * @param messages with their sizes; a wrong size only makes the store look in the wrong place
     *     first
     */
    Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> messages);

    /** Deletes the first {@code chunks} chunks; succeeds if some do not exist. */
    void delete(BlobId blob, int chunks);

    /**
     * Deletes all chunks of these messages, also those that are kept with the metas. The metas
     * stay.
     */
    void deleteOctets(AccountId account, Map<EmailId, Blob> messages);

    /**
     * Deletes only what is kept with the metas, of messages that have got chunks of their own.
     * {@link #deleteOctets} looks in one place.
     */
    void deleteBesideMetas(AccountId account, Collection<EmailId> messages);
}
