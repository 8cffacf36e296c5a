package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.model.AccountId;
import java.util.Optional;
import java.util.UUID;

/**
 * Manifests, encrypted with the key of the installation. One of these rows has the scripts for all
 * users.
 */
record EncryptedManifests(IndexManifests stored, StoreCipher cipher) implements IndexManifests {
    private static Place place(AccountId account) {
        return Place.of(
                Place.Kind.MANIFEST,
                Encryption.INSTALLATION,
                account.value().getMostSignificantBits(),
                account.value().getLeastSignificantBits());
    }

    private IndexManifest decrypt(AccountId account, IndexManifest manifest) {
        return new IndexManifest(
                manifest.version(), cipher.decrypt(place(account), manifest.octets()));
    }

    @Override
    public Optional<IndexManifest> find(AccountId account) {
        return stored.find(account).map(it -> decrypt(account, it));
    }

    @Override
    public Optional<IndexManifest> findQuickly(AccountId account) {
        return stored.findQuickly(account).map(it -> decrypt(account, it));
    }

    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, IndexManifest next) {
        CallSizes.checkManifest(next);
        return stored.swap(
                account,
                expected,
                new IndexManifest(next.version(), cipher.encrypt(place(account), next.octets())));
    }

    @Override
    public boolean delete(AccountId account, UUID expected) {
        return stored.delete(account, expected);
    }
}
