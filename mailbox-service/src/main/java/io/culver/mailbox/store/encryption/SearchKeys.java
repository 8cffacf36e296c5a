package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.storage.codec.SealingKey;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Derives the keys with which search nodes encrypt their indexes. Such a key opens nothing in the
 * store. Thread-safe. ADR 0136
 */
public final class SearchKeys {
    private static final byte[] PURPOSE = "search index".getBytes(StandardCharsets.US_ASCII);

    private final Store store;
    private final Optional<DataKeys> layer;

    /** Neither encryption nor the end of an upgrade is undone while a node runs. */
    private volatile boolean isEncrypted;

    public SearchKeys(Store store) {
        this.store = store;
        this.layer = store.encryption().map(DataKeys.class::cast);
    }

    /**
     * The key of an index.
     *
     * @param id names it, and reveals nothing about it
     */
    public record Key(Octets octets, long id) {
        private static Key of(SealingKey dataKey) {
            return new Key(
                    dataKey.export(PURPOSE),
                    HexFormat.fromHexDigitsToLong(dataKey.derive(PURPOSE).fingerprint()));
        }

        @Override
        public String toString() {
            return "the key of an index";
        }
    }

    /** Whether indexes are to be encrypted. Reads nothing on a node without master keys. */
    public boolean isEncrypted() {
        if (!isEncrypted
                && layer.filter(it -> !it.masterKeys().isEmpty())
                        .flatMap(DataKeys::chain)
                        .isPresent()
                && !store.marks().release().isBefore(Release.V0_8)) {
            isEncrypted = true;
        }
        return isEncrypted;
    }

    /**
     * The key of an account's index; absent if it is to be plain. The search node deletes an index
     * that has another key. So any other answer than the used key is given only after the account's
     * data have been read, and fails with {@code UNAVAILABLE} if its key is missing or wrong.
     *
     * @param used the id of the key that the index has
     */
    public Optional<Key> find(AccountId account, Optional<Long> used) {
        if (layer.isEmpty()) {
            return Optional.empty();
        }
        DataKeys keys = layer.get();
        if (used.isEmpty()) {
            return isEncrypted() && keys.forWriting(account).isPresent()
                    ? keys.proven(account).map(Key::of)
                    : Optional.empty();
        }
        if (!isEncrypted() && keys.chain().isEmpty() && keys.forWriting(account).isEmpty()) {
            // A backup from before the encryption was restored, unless all keys are lost.
            keys.requireNoneLost(account);
            return Optional.empty();
        }
        return keys.forReading(account)
                .map(Key::of)
                .filter(it -> it.id == used.get())
                .or(() -> keys.proven(account).map(Key::of).filter(_ -> isEncrypted()));
    }
}
