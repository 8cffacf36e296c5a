package io.culver.accounts.store.embedded;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.RowKeys;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Records of shared mailboxes in RocksDB: the key is {@code user owner}, the value a login name.
 */
final class EmbeddedSharingRecords implements SharingRecords {
    private final Database database;

    EmbeddedSharingRecords(Database database) {
        this.database = database;
    }

    @Override
    public List<Owner> owners(List<AccountId> users, int limit) {
        return users.stream().flatMap(it -> owners(it, limit).stream()).toList();
    }

    private List<Owner> owners(AccountId user, int limit) {
        return database.scan(
                ColumnFamily.DEFAULT,
                SmallTable.SHARED_WITH.key(user.value()),
                SmallTable.SHARED_WITH.end(user.value()),
                limit,
                (key, value) ->
                        Owner.parse(
                                new AccountId(RowKeys.uuid(ByteBuffer.wrap(SmallTable.rest(key)))),
                                new String(value, StandardCharsets.UTF_8)));
    }

    @Override
    public void put(AccountId user, Owner owner) {
        byte[] text = owner.text().getBytes(StandardCharsets.UTF_8);
        database.write(batch -> batch.put(ColumnFamily.DEFAULT, key(user, owner.account()), text));
    }

    private static byte[] key(AccountId user, AccountId owner) {
        UUID id = owner.value();
        return SmallTable.SHARED_WITH.key(
                user.value(), RowKeys.put(ByteBuffer.allocate(16), id).array());
    }

    @Override
    public void delete(AccountId user, AccountId owner) {
        database.write(batch -> batch.delete(ColumnFamily.DEFAULT, key(user, owner)));
    }

    @Override
    public void deleteAll(AccountId user) {
        List<Owner> all = owners(user, Integer.MAX_VALUE);
        if (!all.isEmpty()) {
            database.write(batch -> {
                for (Owner owner : all) {
                    batch.delete(ColumnFamily.DEFAULT, key(user, owner.account()));
                }
            });
        }
    }

    @Override
    public Optional<Owner> find(AccountId user, AccountId owner) {
        return database.get(ColumnFamily.DEFAULT, key(user, owner))
                .map(it -> Owner.parse(owner, new String(it, StandardCharsets.UTF_8)));
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, BiConsumer<AccountId, AccountId> visitor) {
        if (first.index() == 0) {
            SmallTable.SHARED_WITH.forEach(
                    database,
                    (key, _) ->
                            visitor.accept(
                                    new AccountId(SmallTable.id(key)),
                                    new AccountId(
                                            RowKeys.uuid(ByteBuffer.wrap(SmallTable.rest(key))))));
        }
    }
}
