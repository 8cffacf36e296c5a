package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.IndexManifest;
import io.culver.mailbox.store.IndexManifests;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.LockStripes;
import io.culver.storage.embedded.RowKeys;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.UUID;

/**
 * Index manifests in RocksDB, with the key {@code account} and the value {@code version manifest}.
 * A swap is synchronous, and so makes the chunks written before it durable.
 */
final class EmbeddedIndexManifests implements IndexManifests {
    private static final int UUID_BYTES = 16;

    private final Database database;
    private final LockStripes locks = new LockStripes();

    EmbeddedIndexManifests(Database database) {
        this.database = database;
    }

    @Override
    public Optional<IndexManifest> find(AccountId account) {
        return database.get(ColumnFamily.INDEX, key(account)).map(EmbeddedIndexManifests::decode);
    }

    @Override
    public Optional<IndexManifest> findQuickly(AccountId account) {
        return find(account);
    }

    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, IndexManifest next) {
        CallSizes.checkManifest(next);
        ByteBuffer row = ByteBuffer.allocate(UUID_BYTES + next.octets().size());
        RowKeys.put(row, next.version()).put(next.octets().asReadOnlyBuffer());
        return locks.locked(
                account,
                () -> {
                    if (!expected.equals(find(account).map(IndexManifest::version))) {
                        return false;
                    }
                    database.write(
                            batch -> batch.put(ColumnFamily.INDEX, key(account), row.array()));
                    return true;
                });
    }

    @Override
    public boolean delete(AccountId account, UUID expected) {
        return locks.locked(
                account,
                () -> {
                    if (find(account).filter(it -> it.version().equals(expected)).isEmpty()) {
                        return false;
                    }
                    database.write(batch -> batch.delete(ColumnFamily.INDEX, key(account)));
                    return true;
                });
    }

    private static IndexManifest decode(byte[] stored) {
        ByteBuffer row = ByteBuffer.wrap(stored);
        UUID version = RowKeys.uuid(row);
        return new IndexManifest(version, Octets.copyOf(row));
    }

    private static byte[] key(AccountId account) {
        return RowKeys.put(ByteBuffer.allocate(UUID_BYTES), account.value()).array();
    }
}
