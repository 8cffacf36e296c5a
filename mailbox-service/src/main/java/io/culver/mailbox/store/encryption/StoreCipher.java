package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.AccountStore;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Encrypts and decrypts the values of one store. A damaged value is returned as it is, so that its
 * reader reports the damage. An intact one that no key opens fails with {@code UNAVAILABLE}.
 * Thread-safe.
 */
public final class StoreCipher {
    private final EncryptionConfig config;
    private final DataKeys keys;

    /**
     * Takes ports as they are below the layer.
     *
     * @param mark makes earlier versions refuse the store
     */
    public StoreCipher(
            EncryptionConfig config,
            Registry registry,
            AccountLog logs,
            SnapshotStore objects,
            Runnable mark) {
        this.config = config;
        keys = new DataKeys(config, registry, new StoredLogs(logs, objects), mark);
    }

    /**
     * Puts the layer above the ports of a store. Its message store must call this cipher itself, as
     * it encodes its own rows.
     */
    public Store above(Store stored) {
        AccountStore accounts = stored.accounts();
        keys.recoverBy(new StoredKeyRecovery(config, stored, accounts));
        EncryptedRows rows = rowsOf(stored);
        keys.attach(rows);
        return new Store(
                new EncryptedLog(stored.accountLog(), this, keys),
                new EncryptedObjects(stored.snapshots(), this),
                stored.messages(),
                new EncryptedBlobs(stored.blobs(), this),
                new EncryptedManifests(
                        stored.indexManifests(), this, keys, stored.marks(), config.random()),
                new EncryptedParcelRows(stored.parcels(), this),
                stored.retentions(),
                stored.uidls(),
                stored.expiries(),
                stored.positions(),
                stored.marks(),
                rows.stored().behind(rows.accounts(), rows.registry()),
                stored.disk(),
                stored.backup(),
                stored.lostChanges(),
                Optional.of(keys),
                stored.layout(),
                stored.onClose());
    }

    private EncryptedRows rowsOf(Store stored) {
        AccountStore accounts = stored.accounts();
        Registry registry = accounts.registry();
        var finalization = new Finalization(stored.marks(), config.clock());
        var cipher =
                new RowCipher(config, this, keys, keys.passing(), stored.marks(), finalization);
        var names = new NameKeys(registry, config, keys, finalization);
        var hidden = new HiddenNames(registry, names, config.random());
        return new EncryptedRows(
                accounts,
                new AccountCipher(this, finalization),
                new EncryptedRegistry(registry, cipher, hidden, Optional.empty()),
                it -> stored.accountLog().head(it).isPresent());
    }

    /** False if no value is ever encrypted by this process. */
    boolean hasKeys() {
        return !config.keys().isEmpty();
    }

    /** Returns the same array if the value stays plain. */
    public byte[] encrypt(Place place, byte[] plain) {
        return plain.length == 0
                ? plain
                : keys.forWriting(place.owner())
                        .map(it -> ValueFormat.encrypt(it, place, plain, config.random()))
                        .orElse(plain);
    }

    public Octets encrypt(Place place, Octets plain) {
        return hasKeys() ? Octets.wrap(encrypt(place, plain.shared())) : plain;
    }

    public byte[] decrypt(Place place, byte[] stored) {
        if (!ValueFormat.isEncrypted(place, stored)) {
            return stored;
        }
        return keys.open(place.owner(), it -> ValueFormat.decrypt(it, place, stored))
                .orElseGet(() -> ValueFormat.asDamaged(stored));
    }

    public Octets decrypt(Place place, Octets stored) {
        return mayBeEncrypted(stored.shared())
                ? Octets.wrap(decrypt(place, stored.shared()))
                : stored;
    }

    /** Decrypts rows of one kind. Returns the same map if all are plain. */
    public Map<EmailId, byte[]> decrypt(
            Place.Kind kind, AccountId account, Map<EmailId, byte[]> rows) {
        if (!mayBeEncrypted(rows.values())) {
            return rows;
        }
        Map<EmailId, byte[]> plain = HashMap.newHashMap(rows.size());
        rows.forEach(
                (email, row) -> plain.put(email, decrypt(Place.of(kind, account, email), row)));
        return plain;
    }

    /** The same for sort keys. */
    public Map<EmailId, Octets> decryptSortKeys(AccountId account, Map<EmailId, Octets> rows) {
        if (rows.values().stream().noneMatch(it -> mayBeEncrypted(it.shared()))) {
            return rows;
        }
        Map<EmailId, Octets> plain = HashMap.newHashMap(rows.size());
        rows.forEach((email, row) ->
                plain.put(email, decrypt(Place.of(Place.Kind.SORT_KEYS, account, email), row)));
        return plain;
    }

    public Map<EmailId, Octets> encryptSortKeys(AccountId account, Map<EmailId, Octets> rows) {
        Map<EmailId, Octets> stored = HashMap.newHashMap(rows.size());
        rows.forEach((email, row) ->
                stored.put(email, encrypt(Place.of(Place.Kind.SORT_KEYS, account, email), row)));
        return stored;
    }

    /** As {@link StoredMeta#slimmed}, from one stored row to the other. */
    public Optional<byte[]> slimmed(AccountId account, EmailId email, byte[] stored) {
        byte[] whole = decrypt(Place.of(Place.Kind.META, account, email), stored);
        return StoredMeta.slimmed(account, email, whole)
                .map(it -> encrypt(Place.of(Place.Kind.SLIM_META, account, email), it));
    }

    public static boolean mayBeEncrypted(Collection<byte[]> rows) {
        for (byte[] row : rows) {
            if (mayBeEncrypted(row)) {
                return true;
            }
        }
        return false;
    }

    static boolean mayBeEncrypted(byte[] stored) {
        return ValueFormat.mayBeEncrypted(stored);
    }
}
