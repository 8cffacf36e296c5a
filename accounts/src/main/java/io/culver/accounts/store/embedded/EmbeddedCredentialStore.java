package io.culver.accounts.store.embedded;

import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.StoredCredential;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.LockStripes;
import io.culver.storage.embedded.SmallTable;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Credentials in RocksDB: the key is {@code account id}, the value the credential's. */
final class EmbeddedCredentialStore implements CredentialStore {
    private final Database database;
    private final LockStripes locks = new LockStripes();

    EmbeddedCredentialStore(Database database) {
        this.database = database;
    }

    @Override
    public List<StoredCredential> list(AccountId account) {
        return database.scanFew(
                ColumnFamily.DEFAULT,
                SmallTable.CREDENTIAL.key(account.value()),
                SmallTable.CREDENTIAL.end(account.value()),
                (key, value) ->
                        new StoredCredential(
                                new String(SmallTable.rest(key), StandardCharsets.US_ASCII),
                                Octets.copyOf(value)));
    }

    @Override
    public boolean has(AccountId account, String id) {
        return CredentialStore.lists(this, account, id);
    }

    @Override
    public boolean add(AccountId account, StoredCredential credential) {
        byte[] key = key(account, credential.id());
        return locks.locked(
                account,
                () ->
                        database.get(ColumnFamily.DEFAULT, key).isEmpty()
                                && write(key, credential.value()));
    }

    @Override
    public boolean replace(AccountId account, StoredCredential expected, Octets next) {
        byte[] key = key(account, expected.id());
        return locks.locked(
                account,
                () ->
                        database.get(ColumnFamily.DEFAULT, key)
                                        .map(Octets::wrap)
                                        .filter(expected.value()::equals)
                                        .isPresent()
                                && write(key, expected.with(next).value()));
    }

    @Override
    public boolean delete(AccountId account, String id) {
        byte[] key = key(account, id);
        return locks.locked(
                account,
                () -> {
                    if (database.get(ColumnFamily.DEFAULT, key).isEmpty()) {
                        return false;
                    }
                    database.write(batch -> batch.delete(ColumnFamily.DEFAULT, key));
                    return true;
                });
    }

    @Override
    public void deleteAll(AccountId account) {
        CredentialStore.deleteEach(this, account);
    }

    private boolean write(byte[] key, Octets value) {
        database.write(batch -> batch.put(ColumnFamily.DEFAULT, key, value.toArray()));
        return true;
    }

    private static byte[] key(AccountId account, String id) {
        return SmallTable.CREDENTIAL.key(account.value(), id.getBytes(StandardCharsets.US_ASCII));
    }
}
