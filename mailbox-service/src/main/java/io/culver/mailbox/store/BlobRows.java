package io.culver.mailbox.store;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The chunks in one store's own rows, below encryption and buckets, where a chunk's account makes
 * no difference. Not for decorators, which must decide about each method.
 */
public abstract class BlobRows implements BlobStore {
    @Override
    public boolean compresses(int octets) {
        return false;
    }

    @Override
    public void put(AccountId account, BlobId blob, int chunk, Octets octets) {
        putUnencrypted(blob, chunk, octets);
    }

    @Override
    public Octets get(AccountId account, BlobId blob, int chunk) {
        return getUnencrypted(blob, chunk);
    }

    @Override
    public Octets get(AccountId account, EmailId email, BlobId blob, int chunk) {
        return get(account, blob, chunk);
    }

    @Override
    public BlobStore withoutBuckets() {
        return this;
    }

    @Override
    public BlobStore uncached() {
        return this;
    }

    @Override
    public Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> messages) {
        return beginnings(messages.values().stream().map(Blob::id).toList());
    }

    @Override
    public void deleteOctets(AccountId account, Map<EmailId, Blob> messages) {
        messages.values().forEach(it -> delete(it.id(), it.chunks()));
    }

    @Override
    public void deleteBesideMetas(AccountId account, Collection<EmailId> messages) {}

    /** Returns the first chunks of these blobs, as far as they exist. */
    protected Map<BlobId, Octets> beginnings(Collection<BlobId> blobs) {
        Map<BlobId, Octets> found = HashMap.newHashMap(blobs.size());
        for (BlobId blob : blobs) {
            try {
                found.put(blob, getUnencrypted(blob, 0));
            } catch (MailException failure) {
                failure.rethrowUnless(MailError.NO_SUCH_MESSAGE);
            }
        }
        return found;
    }
}
