package io.culver.mailbox.store.embedded;

import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.util.List;

/** Pages of unique ids in RocksDB, with the key {@code account number}. */
final class EmbeddedUidlPages implements UidlPages {
    private final Database database;

    EmbeddedUidlPages(Database database) {
        this.database = database;
    }

    @Override
    public List<Page> list(AccountId account, int from) {
        return database.scan(
                ColumnFamily.DEFAULT,
                key(account, from),
                SmallTable.UIDL.end(account.value()),
                PER_READ,
                (key, value) ->
                        new Page(
                                ByteBuffer.wrap(SmallTable.rest(key)).getInt(),
                                Octets.wrap(value)));
    }

    @Override
    public void put(AccountId account, Page page) {
        database.write(batch ->
                batch.put(
                        ColumnFamily.DEFAULT, key(account, page.number()), page.value().toArray()));
    }

    @Override
    public void deleteAll(AccountId account) {
        UidlPages.forEach(
                this,
                account,
                page ->
                        database.write(batch ->
                                batch.delete(ColumnFamily.DEFAULT, key(account, page.number()))));
    }

    private static byte[] key(AccountId account, int number) {
        return SmallTable.UIDL.key(
                account.value(), ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    }
}
