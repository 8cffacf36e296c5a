package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.storage.StoreMarks;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Manifests, each encrypted with its account's key. That of the installation encrypts the row with
 * the scripts for all users, and all rows until the upgrade from 0.7 is finalized.
 */
record EncryptedManifests(
        IndexManifests stored,
        StoreCipher cipher,
        DataKeys keys,
        StoreMarks marks,
        RandomGenerator random)
        implements IndexManifests {
    static Place place(AccountId account) {
        return Place.of(
                Place.Kind.MANIFEST,
                Encryption.INSTALLATION,
                account.value().getMostSignificantBits(),
                account.value().getLeastSignificantBits());
    }

    private IndexManifest decrypt(AccountId account, IndexManifest manifest) {
        Octets octets = manifest.octets();
        return new IndexManifest(
                manifest.version(),
                OwnedValue.parse(place(account), octets)
                        .flatMap(it -> it.decrypt(keys))
                        .orElseGet(() -> cipher.decrypt(place(account), octets)));
    }

    private Octets encrypt(AccountId account, Octets plain) {
        return keys.forWriting(account)
                .filter(_ -> !marks.release().isBefore(Release.V0_8))
                .map(it -> OwnedValue.encrypt(it, place(account).ownedBy(account), plain, random))
                .orElseGet(() -> cipher.encrypt(place(account), plain));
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
                new IndexManifest(next.version(), encrypt(account, next.octets())));
    }

    @Override
    public boolean delete(AccountId account, UUID expected) {
        return stored.delete(account, expected);
    }
}
