package io.culver.accounts.store.embedded;

import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.storage.embedded.Batch;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.LockStripes;
import io.culver.storage.embedded.RowKeys;
import io.culver.storage.embedded.SmallTable;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Accounts in RocksDB. An account's key is the login name that it had first, or the account's id if
 * another row had that key, in UTF-8. The value is {@code account password-hash}. Records of
 * deletions sort after all accounts: the key is {@code 0xFF account}, the value {@code milliseconds
 * login-length login password-hash}.
 *
 * <p>Accounts that are disabled or have other names than the key have a second row, in {@link
 * SmallTable#ACCOUNT}, and deleted ones in {@link SmallTable#DELETED_ACCOUNT}: the key is {@code
 * account}, the value {@code is-disabled login aliases}, with spaces between the names. {@link
 * SmallTable#NAME} maps names to the keys of their accounts.
 */
final class EmbeddedAccountDirectory implements AccountDirectory {
    private static final int ACCOUNT_BYTES = 16;
    private static final int PAGE = 256;

    /**
     * Sorts after every login name and before every deletion, as UTF-8 does not have this octet.
     */
    private static final byte[] END = {(byte) 0xFF};

    /** Sorts after every deletion. */
    private static final byte[] END_OF_DELETIONS = new byte[END.length + ACCOUNT_BYTES + 1];

    static {
        Arrays.fill(END_OF_DELETIONS, END[0]);
    }

    private final Database database;
    private final LockStripes locks = new LockStripes();

    EmbeddedAccountDirectory(Database database) {
        this.database = database;
    }

    /** An account and the key of its row. */
    private record Keyed(LoginName key, DirectoryEntry entry) {
        boolean has(LoginName name) {
            return entry.login().equals(name) || entry.aliases().contains(name);
        }
    }

    @Override
    public Optional<DirectoryEntry> find(LoginName name) {
        return row(name).map(Keyed::entry);
    }

    @Override
    public Optional<DirectoryEntry> findQuickly(LoginName name) {
        return find(name);
    }

    private Optional<Keyed> row(LoginName name) {
        return rowWithKey(name)
                .filter(it -> it.has(name))
                .or(() ->
                        database.get(ColumnFamily.DEFAULT, SmallTable.NAME.key(key(name)))
                                .flatMap(key -> rowWithKey(name(key)))
                                .filter(it -> it.has(name)));
    }

    private Optional<Keyed> rowWithKey(LoginName key) {
        return database.get(ColumnFamily.DIRECTORY, key(key))
                .map(row -> new Keyed(key, withMore(decode(key(key), row), SmallTable.ACCOUNT)));
    }

    @Override
    public boolean add(DirectoryEntry entry) {
        return locks.lockedAll(
                entry.names(),
                () -> {
                    if (entry.names().stream().anyMatch(it -> row(it).isPresent())) {
                        return false;
                    }
                    // A renamed account may still have the row with this key.
                    LoginName key =
                            rowWithKey(entry.login()).isEmpty()
                                    ? entry.login()
                                    : new LoginName(entry.account().toString());
                    database.write(batch -> put(batch, new Keyed(key, entry)));
                    return true;
                });
    }

    @Override
    public Outcome replace(DirectoryEntry entry, DirectoryEntry next) {
        Set<LoginName> names = new HashSet<>(entry.names());
        names.addAll(next.names());
        return locks.lockedAll(
                names,
                () -> {
                    Optional<Keyed> row = row(entry.login()).filter(it -> it.entry.equals(entry));
                    if (row.isEmpty()) {
                        return Outcome.CHANGED;
                    }
                    if (next.names().stream()
                            .flatMap(it -> row(it).stream())
                            .anyMatch(it -> !it.equals(row.get()))) {
                        return Outcome.TAKEN;
                    }
                    database.write(batch -> {
                        delete(batch, row.get());
                        put(batch, new Keyed(row.get().key, next));
                    });
                    return Outcome.DONE;
                });
    }

    @Override
    public boolean delete(LoginName name, Instant time) {
        Set<LoginName> names = find(name).map(DirectoryEntry::names).orElse(Set.of());
        return locks.lockedAll(
                names,
                () -> {
                    Optional<Keyed> row = row(name).filter(it -> it.entry.names().equals(names));
                    row.ifPresent(it -> delete(it, new Deletion(it.entry, time)));
                    return row.isPresent();
                });
    }

    /** Adds the record and deletes the account, atomically. */
    private void delete(Keyed row, Deletion deletion) {
        database.write(batch -> {
            delete(batch, row);
            put(batch, deletion);
        });
    }

    private static void put(Batch batch, Deletion deletion) {
        DirectoryEntry entry = deletion.entry();
        byte[] login = key(entry.login());
        byte[] hash = entry.hash().phc().getBytes(StandardCharsets.UTF_8);
        byte[] record =
                ByteBuffer.allocate(Long.BYTES + Integer.BYTES + login.length + hash.length)
                        .putLong(deletion.time().toEpochMilli())
                        .putInt(login.length)
                        .put(login)
                        .put(hash)
                        .array();
        batch.put(ColumnFamily.DIRECTORY, key(entry.account()), record);
        batch.delete(ColumnFamily.DEFAULT, more(SmallTable.DELETED_ACCOUNT, entry.account()));
        putMore(batch, SmallTable.DELETED_ACCOUNT, new Keyed(entry.login(), entry));
    }

    private static void delete(Batch batch, Keyed row) {
        batch.delete(ColumnFamily.DIRECTORY, key(row.key));
        batch.delete(ColumnFamily.DEFAULT, more(SmallTable.ACCOUNT, row.entry.account()));
        for (LoginName name : row.entry.names()) {
            batch.delete(ColumnFamily.DEFAULT, SmallTable.NAME.key(key(name)));
        }
    }

    private static void put(Batch batch, Keyed row) {
        DirectoryEntry entry = row.entry;
        byte[] hash = entry.hash().phc().getBytes(StandardCharsets.UTF_8);
        byte[] account =
                RowKeys.put(
                                ByteBuffer.allocate(ACCOUNT_BYTES + hash.length),
                                entry.account().value())
                        .put(hash)
                        .array();
        batch.put(ColumnFamily.DIRECTORY, key(row.key), account);
        putMore(batch, SmallTable.ACCOUNT, row);
        for (LoginName name : entry.names()) {
            if (!name.equals(row.key)) {
                batch.put(ColumnFamily.DEFAULT, SmallTable.NAME.key(key(name)), key(row.key));
            }
        }
    }

    private static void putMore(Batch batch, SmallTable table, Keyed row) {
        DirectoryEntry entry = row.entry;
        if (entry.isDisabled() || !entry.names().equals(Set.of(row.key))) {
            String names =
                    Stream.concat(Stream.of(entry.login()), entry.aliases().stream())
                            .map(LoginName::value)
                            .collect(Collectors.joining(" "));
            byte[] octets = names.getBytes(StandardCharsets.UTF_8);
            byte[] more =
                    ByteBuffer.allocate(1 + octets.length)
                            .put((byte) (entry.isDisabled() ? 1 : 0))
                            .put(octets)
                            .array();
            batch.put(ColumnFamily.DEFAULT, more(table, entry.account()), more);
        }
    }

    /** Adds what is in the second row, if there is one. */
    private DirectoryEntry withMore(DirectoryEntry entry, SmallTable table) {
        return database.get(ColumnFamily.DEFAULT, more(table, entry.account()))
                .map(row -> withMore(entry, row))
                .orElse(entry);
    }

    private static DirectoryEntry withMore(DirectoryEntry entry, byte[] row) {
        String text = new String(row, 1, row.length - 1, StandardCharsets.UTF_8);
        List<LoginName> names = Stream.of(text.split(" ", -1)).map(LoginName::new).toList();
        Set<LoginName> aliases = Set.copyOf(names.subList(1, names.size()));
        return entry.with(names.getFirst(), aliases).withDisabled(row[0] == 1);
    }

    @Override
    public Page page(Optional<LoginName> after, int limit) {
        byte[] from = after.map(it -> next(key(it))).orElse(new byte[0]);
        return Page.of(
                database
                        .scan(
                                ColumnFamily.DIRECTORY,
                                from,
                                END,
                                limit,
                                EmbeddedAccountDirectory::decode)
                        .stream()
                        .map(it -> new Page.Entry(it.login(), withMore(it, SmallTable.ACCOUNT)))
                        .toList(),
                limit);
    }

    @Override
    public void forEach(Consumer<DirectoryEntry> visitor) {
        forEach(new byte[0], END, visitor);
    }

    private void forEach(byte[] first, byte[] end, Consumer<DirectoryEntry> visitor) {
        byte[] from = first;
        List<DirectoryEntry> page; // with their keys as login names
        do {
            page =
                    database.scan(
                            ColumnFamily.DIRECTORY,
                            from,
                            end,
                            PAGE,
                            EmbeddedAccountDirectory::decode);
            for (DirectoryEntry entry : page) {
                visitor.accept(withMore(entry, SmallTable.ACCOUNT));
                from = next(key(entry.login()));
            }
        } while (page.size() == PAGE);
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, Consumer<DirectoryEntry> visitor) {
        first.upTo(last).forEach(it -> forEach(it, visitor));
    }

    private void forEach(DirectorySlice slice, Consumer<DirectoryEntry> visitor) {
        int octet = firstOctet(slice);
        if (octet < 0xFF) {
            forEach(new byte[] {(byte) octet}, new byte[] {(byte) (octet + 1)}, visitor);
        }
    }

    @Override
    public void forEachDeletion(Consumer<Deletion> visitor) {
        forEachDeletion(END, END_OF_DELETIONS, visitor);
    }

    private void forEachDeletion(byte[] first, byte[] end, Consumer<Deletion> visitor) {
        byte[] from = first;
        List<Deletion> page;
        do {
            page =
                    database.scan(
                            ColumnFamily.DIRECTORY,
                            from,
                            end,
                            PAGE,
                            EmbeddedAccountDirectory::deletion);
            for (Deletion it : page) {
                visitor.accept(
                        new Deletion(withMore(it.entry(), SmallTable.DELETED_ACCOUNT), it.time()));
                from = next(key(it.entry().account()));
            }
        } while (page.size() == PAGE);
    }

    @Override
    public void forEachDeletion(
            DirectorySlice first, DirectorySlice last, Consumer<Deletion> visitor) {
        first.upTo(last).forEach(it -> forEachDeletion(it, visitor));
    }

    private void forEachDeletion(DirectorySlice slice, Consumer<Deletion> visitor) {
        int octet = firstOctet(slice);
        if (octet <= 0xFF) {
            byte[] end = octet == 0xFF ? END_OF_DELETIONS : new byte[] {END[0], (byte) (octet + 1)};
            forEachDeletion(new byte[] {END[0], (byte) octet}, end, visitor);
        }
    }

    @Override
    public void forgetDeletion(AccountId account) {
        database.write(batch -> {
            batch.delete(ColumnFamily.DIRECTORY, key(account));
            batch.delete(ColumnFamily.DEFAULT, more(SmallTable.DELETED_ACCOUNT, account));
        });
    }

    private static DirectoryEntry decode(byte[] key, byte[] stored) {
        ByteBuffer row = ByteBuffer.wrap(stored);
        AccountId account = new AccountId(RowKeys.uuid(row));
        String hash = StandardCharsets.UTF_8.decode(row).toString();
        return new DirectoryEntry(name(key), account, new PasswordHash(hash));
    }

    private static Deletion deletion(byte[] key, byte[] stored) {
        AccountId account = new AccountId(RowKeys.uuid(ByteBuffer.wrap(key).position(END.length)));
        ByteBuffer row = ByteBuffer.wrap(stored);
        Instant time = Instant.ofEpochMilli(row.getLong());
        byte[] login = new byte[row.getInt()];
        row.get(login);
        return new Deletion(
                new DirectoryEntry(
                        name(login),
                        account,
                        new PasswordHash(StandardCharsets.UTF_8.decode(row).toString())),
                time);
    }

    /**
     * The octet with which the names or ids of a slice begin; above 0xFF for slices without any.
     * Reversing the bits spreads the letters over all slices.
     */
    private static int firstOctet(DirectorySlice slice) {
        return Integer.reverse(slice.index()) >>> (Integer.SIZE - DirectorySlice.BITS);
    }

    /** The key of a deletion. */
    private static byte[] key(AccountId account) {
        ByteBuffer key = ByteBuffer.allocate(END.length + ACCOUNT_BYTES).put(END);
        return RowKeys.put(key, account.value()).array();
    }

    private static byte[] more(SmallTable table, AccountId account) {
        return table.key(account.value());
    }

    /** The smallest key that sorts after this one. */
    private static byte[] next(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    private static byte[] key(LoginName name) {
        return name.value().getBytes(StandardCharsets.UTF_8);
    }

    private static LoginName name(byte[] key) {
        return new LoginName(new String(key, StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Deletion> findDeletion(AccountId account) {
        return database.get(ColumnFamily.DIRECTORY, key(account))
                .map(row -> deletion(key(account), row))
                .map(it ->
                        new Deletion(withMore(it.entry(), SmallTable.DELETED_ACCOUNT), it.time()));
    }

    @Override
    public List<Deletion> findDeletions(Collection<LoginName> names) {
        return AccountDirectory.scanDeletions(this, names);
    }

    @Override
    public void putDeletion(Deletion deletion) {
        database.write(batch -> put(batch, deletion));
    }

    @Override
    public void requireRoom(LoginName login, Map<QuotaResource, QuotaSetting> quota) {}
}
