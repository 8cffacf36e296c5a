package io.culver.accounts.store.embedded;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.embedded.ColumnFamily;
import io.culver.storage.embedded.Database;
import io.culver.storage.embedded.LockStripes;
import io.culver.storage.embedded.SmallTable;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The registry in RocksDB: the key is {@code section NUL name}. */
final class EmbeddedRegistry implements Registry {
    private final Database database;
    private final LockStripes locks = new LockStripes();

    EmbeddedRegistry(Database database) {
        this.database = database;
    }

    @Override
    public Registry ownedBy(AccountId account) {
        return this;
    }

    @Override
    public Optional<Row> find(String section, String name) {
        return database.get(ColumnFamily.DEFAULT, key(section + '\0' + name))
                .map(value -> new Row(section, name, Octets.wrap(value)));
    }

    @Override
    public List<Row> list(String section, String after, int limit) {
        int prefix = key(section + '\0').length;
        return database.scan(
                ColumnFamily.DEFAULT,
                key(section + '\0' + after + '\0'),
                key(section + '\1'),
                limit,
                (key, value) ->
                        new Row(
                                section,
                                new String(
                                        key, prefix, key.length - prefix, StandardCharsets.UTF_8),
                                Octets.copyOf(value)));
    }

    @Override
    public boolean add(Row row) {
        return change(row, Optional.empty(), Optional.of(row));
    }

    @Override
    public boolean replace(Row expected, Octets next) {
        return change(expected, Optional.of(expected), Optional.of(expected.with(next)));
    }

    @Override
    public boolean delete(Row expected) {
        return change(expected, Optional.of(expected), Optional.empty());
    }

    private boolean change(Row row, Optional<Row> expected, Optional<Row> next) {
        String place = row.section() + '\0' + row.name();
        return locks.locked(
                place,
                () -> {
                    if (!find(row.section(), row.name()).equals(expected)) {
                        return false;
                    }
                    database.write(batch -> {
                        if (next.isPresent()) {
                            batch.put(
                                    ColumnFamily.DEFAULT, key(place), next.get().value().toArray());
                        } else {
                            batch.delete(ColumnFamily.DEFAULT, key(place));
                        }
                    });
                    return true;
                });
    }

    private static byte[] key(String text) {
        return SmallTable.REGISTRY.key(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void forEach(DirectorySlice first, DirectorySlice last, Consumer<Row> visitor) {
        if (first.index() == 0) {
            SmallTable.REGISTRY.forEach(
                    database,
                    (key, value) -> {
                        String[] place =
                                new String(key, 1, key.length - 1, StandardCharsets.UTF_8)
                                        .split("\0", 2);
                        visitor.accept(new Row(place[0], place[1], Octets.wrap(value)));
                    });
        }
    }
}
