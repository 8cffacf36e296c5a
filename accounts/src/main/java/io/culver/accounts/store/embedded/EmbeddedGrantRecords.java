package io.culver.accounts.store.embedded;

import io.culver.accounts.store.GrantKey;
import io.culver.accounts.store.GrantRecords;
import io.culver.accounts.store.SessionEnd;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Keys of grants and ends of sessions in RocksDB. A key of grants has the value {@code milliseconds
 * public-length public private}. An end has the key {@code account milliseconds credential} and no
 * value.
 */
final class EmbeddedGrantRecords implements GrantRecords {
    private static final int PAGE = 256;

    private final Database database;

    EmbeddedGrantRecords(Database database) {
        this.database = database;
    }

    @Override
    public void addKey(GrantKey key) {
        int size = key.publicKey().size() + key.privateKey().size();
        byte[] row =
                ByteBuffer.allocate(Long.BYTES + Integer.BYTES + size)
                        .putLong(key.created().toEpochMilli())
                        .putInt(key.publicKey().size())
                        .put(key.publicKey().asReadOnlyBuffer())
                        .put(key.privateKey().asReadOnlyBuffer())
                        .array();
        database.write(
                batch -> batch.put(ColumnFamily.DEFAULT, SmallTable.GRANT_KEY.key(key.id()), row));
    }

    @Override
    public List<GrantKey> keys() {
        return database.scan(
                ColumnFamily.DEFAULT,
                SmallTable.GRANT_KEY.first(),
                SmallTable.GRANT_KEY.last(),
                Integer.MAX_VALUE,
                EmbeddedGrantRecords::key);
    }

    private static GrantKey key(byte[] key, byte[] stored) {
        ByteBuffer row = ByteBuffer.wrap(stored);
        Instant created = Instant.ofEpochMilli(row.getLong());
        byte[] publicKey = new byte[row.getInt()];
        row.get(publicKey);
        return new GrantKey(
                SmallTable.id(key), created, Octets.wrap(publicKey), Octets.copyOf(row));
    }

    @Override
    public void deleteKey(UUID id) {
        database.write(batch -> batch.delete(ColumnFamily.DEFAULT, SmallTable.GRANT_KEY.key(id)));
    }

    @Override
    public void add(SessionEnd end) {
        database.write(batch -> batch.put(ColumnFamily.DEFAULT, key(end), new byte[0]));
    }

    @Override
    public List<SessionEnd> sessionEnds(Set<AccountId> accounts) {
        return accounts.stream().flatMap(account -> sessionEnds(account).stream()).toList();
    }

    private List<SessionEnd> sessionEnds(AccountId account) {
        return database.scan(
                ColumnFamily.DEFAULT,
                SmallTable.SESSION_END.key(account.value()),
                SmallTable.SESSION_END.end(account.value()),
                Integer.MAX_VALUE,
                (key, _) -> end(key));
    }

    @Override
    public void deleteSessionEnds(Instant before) {
        byte[] from = SmallTable.SESSION_END.first();
        List<SessionEnd> page;
        do {
            page =
                    database.scan(
                            ColumnFamily.DEFAULT,
                            from,
                            SmallTable.SESSION_END.last(),
                            PAGE,
                            (key, _) -> end(key));
            delete(page.stream().filter(it -> it.time().isBefore(before)).toList());
            from = page.isEmpty() ? from : next(key(page.getLast()));
        } while (page.size() == PAGE);
    }

    @Override
    public Optional<GrantKey> findKey(UUID id) {
        return keys().stream().filter(it -> it.id().equals(id)).findAny();
    }

    private void delete(List<SessionEnd> ends) {
        if (!ends.isEmpty()) {
            database.write(batch -> {
                for (SessionEnd end : ends) {
                    batch.delete(ColumnFamily.DEFAULT, key(end));
                }
            });
        }
    }

    private static SessionEnd end(byte[] key) {
        ByteBuffer rest = ByteBuffer.wrap(SmallTable.rest(key));
        Instant time = Instant.ofEpochMilli(rest.getLong());
        String credential = StandardCharsets.US_ASCII.decode(rest).toString();
        return new SessionEnd(new AccountId(SmallTable.id(key)), credential, time);
    }

    private static byte[] key(SessionEnd end) {
        byte[] credential = end.credential().getBytes(StandardCharsets.US_ASCII);
        byte[] rest =
                ByteBuffer.allocate(Long.BYTES + credential.length)
                        .putLong(end.time().toEpochMilli())
                        .put(credential)
                        .array();
        return SmallTable.SESSION_END.key(end.account().value(), rest);
    }

    /** The smallest key that sorts after this one. */
    private static byte[] next(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }
}
