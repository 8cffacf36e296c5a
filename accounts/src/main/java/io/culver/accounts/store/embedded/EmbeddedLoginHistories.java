package io.culver.accounts.store.embedded;

import io.culver.accounts.store.LoginHistories;
import io.culver.accounts.store.StoredLogins;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.LockStripes;
import io.culver.storage.embedded.RowKeys;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Login histories in RocksDB: the key is {@code account}, the value {@code version
 * last-login-in-milliseconds logins}.
 */
final class EmbeddedLoginHistories implements LoginHistories {
    private static final int HEADER_BYTES = 16 + Long.BYTES;
    private static final long NEVER = Long.MIN_VALUE;

    private final Database database;
    private final LockStripes locks = new LockStripes();

    EmbeddedLoginHistories(Database database) {
        this.database = database;
    }

    @Override
    public Optional<StoredLogins> find(AccountId account) {
        return database.get(ColumnFamily.DEFAULT, key(account)).map(EmbeddedLoginHistories::decode);
    }

    @Override
    public Optional<StoredLogins> findQuickly(AccountId account) {
        return find(account);
    }

    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, StoredLogins next) {
        byte[] row =
                RowKeys.put(
                                ByteBuffer.allocate(HEADER_BYTES + next.logins().size()),
                                next.version())
                        .putLong(next.last().map(Instant::toEpochMilli).orElse(NEVER))
                        .put(next.logins().asReadOnlyBuffer())
                        .array();
        return locks.locked(
                account,
                () -> {
                    if (!expected.equals(find(account).map(StoredLogins::version))) {
                        return false;
                    }
                    database.write(batch -> batch.put(ColumnFamily.DEFAULT, key(account), row));
                    return true;
                });
    }

    @Override
    public void delete(AccountId account) {
        database.write(batch -> batch.delete(ColumnFamily.DEFAULT, key(account)));
    }

    @Override
    public Map<AccountId, Instant> lastOf(List<AccountId> accounts) {
        return LoginHistories.lastOfEach(this, accounts);
    }

    private static StoredLogins decode(byte[] stored) {
        ByteBuffer row = ByteBuffer.wrap(stored);
        UUID version = RowKeys.uuid(row);
        long last = row.getLong();
        return new StoredLogins(
                version,
                last == NEVER ? Optional.empty() : Optional.of(Instant.ofEpochMilli(last)),
                Octets.copyOf(row));
    }

    private static byte[] key(AccountId account) {
        return SmallTable.LOGINS.key(account.value());
    }
}
