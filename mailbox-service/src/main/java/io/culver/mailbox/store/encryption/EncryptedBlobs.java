package io.culver.mailbox.store.encryption;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.CallSizes;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Encrypts the chunks whose calls name an account. The others are of files that have keys of their
 * own.
 */
record EncryptedBlobs(BlobStore stored, StoreCipher cipher) implements BlobStore {
    @Override
    public boolean compresses(int octets) {
        return stored.compresses(octets);
    }

    @Override
    public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
        stored.putUnencrypted(blob, chunk, octets);
    }

    @Override
    public Octets getUnencrypted(BlobId blob, int chunk) {
        return stored.getUnencrypted(blob, chunk);
    }

    @Override
    public void put(AccountId account, BlobId blob, int chunk, Octets octets) {
        CallSizes.checkChunk(octets);
        stored.put(
                account, blob, chunk, cipher.encrypt(Place.ofChunk(account, blob, chunk), octets));
    }

    @Override
    public Octets get(AccountId account, BlobId blob, int chunk) {
        return cipher.decrypt(
                Place.ofChunk(account, blob, chunk), stored.get(account, blob, chunk));
    }

    @Override
    public Octets get(AccountId account, EmailId email, BlobId blob, int chunk) {
        return cipher.decrypt(
                Place.ofChunk(account, blob, chunk), stored.get(account, email, blob, chunk));
    }

    @Override
    public BlobStore withoutBuckets() {
        return new EncryptedBlobs(stored.withoutBuckets(), cipher);
    }

    @Override
    public BlobStore uncached() {
        return new EncryptedBlobs(stored.uncached(), cipher);
    }

    @Override
    public Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> messages) {
        Map<BlobId, Octets> found = stored.beginnings(account, messages);
        if (found.values().stream().noneMatch(it -> StoreCipher.mayBeEncrypted(it.shared()))) {
            return found;
        }
        Map<BlobId, Octets> plain = HashMap.newHashMap(found.size());
        found.forEach((blob, chunk) ->
                plain.put(blob, cipher.decrypt(Place.ofChunk(account, blob, 0), chunk)));
        return plain;
    }

    @Override
    public void delete(BlobId blob, int chunks) {
        stored.delete(blob, chunks);
    }

    @Override
    public void deleteOctets(AccountId account, Map<EmailId, Blob> messages) {
        stored.deleteOctets(account, messages);
    }

    @Override
    public void deleteBesideMetas(AccountId account, Collection<EmailId> messages) {
        stored.deleteBesideMetas(account, messages);
    }
}
