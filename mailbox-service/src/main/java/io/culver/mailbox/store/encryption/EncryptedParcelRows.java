package io.culver.mailbox.store.encryption;

import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.ParcelRows;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.NeedsBucket;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Encrypts an account's labels and its key for the bucket. The rows of the whole store stay plain,
 * as backups read them without a key.
 */
record EncryptedParcelRows(ParcelRows stored, StoreCipher cipher) implements ParcelRows {
    private static Place place(AccountId account, Stored row) {
        return Place.of(
                Place.Kind.PARCEL_ROW,
                account,
                account.value().getMostSignificantBits(),
                account.value().getLeastSignificantBits(),
                row.number());
    }

    private Stored decrypt(AccountId account, Stored row) {
        return new Stored(
                row.number(), row.version(), cipher.decrypt(place(account, row), row.value()));
    }

    @Override
    public Optional<Stored> find(AccountId account, long number) {
        return stored.find(account, number).map(it -> decrypt(account, it));
    }

    @Override
    public List<Stored> list(AccountId account, long from, int limit) {
        return stored.list(account, from, limit).stream().map(it -> decrypt(account, it)).toList();
    }

    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, Stored next) {
        CallSizes.checkRow(next);
        Octets value =
                account.equals(Encryption.INSTALLATION)
                        ? next.value()
                        : cipher.encrypt(place(account, next), next.value());
        return stored.swap(account, expected, new Stored(next.number(), next.version(), value));
    }

    @Override
    public boolean delete(AccountId account, long number, UUID expected) {
        return stored.delete(account, number, expected);
    }

    @Override
    public void forEachAccount(Consumer<AccountId> visitor) {
        stored.forEachAccount(visitor);
    }

    @Override
    public NeedsBucket needsBucket() {
        return stored.needsBucket();
    }
}
