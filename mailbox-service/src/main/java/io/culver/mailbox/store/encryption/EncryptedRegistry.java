package io.culver.mailbox.store.encryption;

import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Encryption;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.StoreMarks;
import io.culver.storage.catalogue.Section;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A registry that encrypts the values of those sections which declare a key.
 *
 * @param owner as in {@link #ownedBy}
 */
record EncryptedRegistry(
        Registry stored,
        EncryptionConfig config,
        StoreCipher cipher,
        PassingRows passing,
        StoreMarks marks,
        Optional<AccountId> owner)
        implements Registry {
    @Override
    public Registry ownedBy(AccountId account) {
        return new EncryptedRegistry(stored, config, cipher, passing, marks, Optional.of(account));
    }

    private Optional<Section> encrypted(Row row) {
        return config.sections().stream().filter(it -> it.has(row.section())).findFirst();
    }

    private static Place place(Section section, Row row) {
        return Place.ofRow(
                section.accountOf(row.section(), row.name()).orElse(Encryption.INSTALLATION), row);
    }

    private Row encrypt(Row row) {
        Optional<Section> section =
                cipher.hasKeys() && row.value().size() > 0 ? encrypted(row) : Optional.empty();
        if (section.isEmpty()) {
            return row;
        }
        return row.with(
                section.get().encryption() == Section.Key.OWNERS_KEY
                        ? passing.encrypt(row, owner, marks.release())
                        : cipher.encrypt(place(section.get(), row), row.value()));
    }

    private Row decrypt(Row row) {
        Optional<Section> section =
                StoreCipher.mayBeEncrypted(row.value().shared()) || OwnedValue.mayBe(row.value())
                        ? encrypted(row)
                        : Optional.empty();
        if (section.isEmpty()) {
            return row;
        }
        return row.with(
                section.get().encryption() == Section.Key.OWNERS_KEY
                        ? passing.decrypt(row)
                        : cipher.decrypt(place(section.get(), row), row.value()));
    }

    /** Reads the row again, as its ciphertext differs each time. Absent if it has changed. */
    private Optional<Row> asStored(Row expected) {
        if (!cipher.hasKeys() || encrypted(expected).isEmpty()) {
            return Optional.of(expected);
        }
        return stored.find(expected.section(), expected.name())
                .filter(it -> decrypt(it).equals(expected));
    }

    @Override
    public Optional<Row> find(String section, String name) {
        return stored.find(section, name).map(this::decrypt);
    }

    @Override
    public List<Row> list(String section, String after, int limit) {
        return stored.list(section, after, limit).stream().map(this::decrypt).toList();
    }

    @Override
    public boolean add(Row row) {
        return stored.add(encrypt(row));
    }

    @Override
    public boolean replace(Row expected, Octets next) {
        Optional<Row> found = asStored(expected);
        return found.isPresent()
                && stored.replace(found.get(), encrypt(expected.with(next)).value());
    }

    @Override
    public boolean delete(Row expected) {
        return asStored(expected).filter(stored::delete).isPresent();
    }

    @Override
    public void forEach(DirectorySlice first, DirectorySlice last, Consumer<Row> visitor) {
        stored.forEach(first, last, it -> visitor.accept(decrypt(it)));
    }
}
