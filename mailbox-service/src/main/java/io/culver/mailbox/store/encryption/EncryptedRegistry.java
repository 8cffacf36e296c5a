package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.Octets;
import io.culver.storage.catalogue.Section;
import io.culver.storage.codec.SealingKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A registry that encrypts its rows, except in the sections that declare why not.
 *
 * @param owner as in {@link #ownedBy}
 */
record EncryptedRegistry(
        Registry stored, RowCipher cipher, HiddenNames hidden, Optional<AccountId> owner)
        implements Registry {
    @Override
    public Registry ownedBy(AccountId account) {
        return new EncryptedRegistry(stored, cipher, hidden, Optional.of(account));
    }

    /** Reads the row again, as it can be stored in several forms. Absent if it has changed. */
    private Optional<Row> asStored(Row expected) {
        boolean isLocked = expected.value().equals(LOCKED);
        return stored.find(expected.section(), expected.name())
                .filter(it -> expected.equals(isLocked ? decryptOrLock(it) : cipher.decrypt(it)));
    }

    private Row decryptOrLock(Row row) {
        return Cause.MISSING_KEY.otherwise(() -> cipher.decrypt(row), row.with(LOCKED));
    }

    @Override
    public Optional<Row> find(String section, String name) {
        return cipher.hidesNames(section)
                ? hidden.find(section, name)
                : stored.find(section, name).map(cipher::decrypt);
    }

    @Override
    public List<Row> list(String section, String after, int limit) {
        if (cipher.hidesNames(section)) {
            return hidden.beginningWith(section, after, limit);
        }
        boolean isShared = cipher.declaration(section).filter(Section::isShared).isPresent();
        return stored.list(section, after, limit).stream()
                .map(isShared ? this::decryptOrLock : cipher::decrypt)
                .toList();
    }

    @Override
    public boolean add(Row row) {
        if (cipher.hidesNames(row.section())) {
            return hidden.add(row);
        }
        cipher.beforeAdding(row);
        return stored.add(cipher.encrypt(row, owner));
    }

    @Override
    public boolean replace(Row expected, Octets next) {
        if (cipher.hidesNames(expected.section())) {
            return hidden.delete(expected) && hidden.add(expected.with(next));
        }
        if (cipher.declaration(expected.section()).isEmpty()) {
            return stored.replace(expected, next);
        }
        Octets value = cipher.encrypt(expected.with(next), owner).value();
        if (cipher.predict(expected, owner).filter(it -> stored.replace(it, value)).isPresent()) {
            return true;
        }
        return asStored(expected).filter(it -> stored.replace(it, value)).isPresent();
    }

    @Override
    public boolean delete(Row expected) {
        if (cipher.hidesNames(expected.section())) {
            return hidden.delete(expected);
        }
        return cipher.declaration(expected.section()).isEmpty()
                ? stored.delete(expected)
                : asStored(expected).filter(stored::delete).isPresent();
    }

    @Override
    public void forEach(DirectorySlice first, DirectorySlice last, Consumer<Row> visitor) {
        List<SealingKey> keys = new ArrayList<>();
        stored.forEach(
                first,
                last,
                row -> {
                    if (CoreSections.HIDDEN.has(row.section())) {
                        hidden.reveal(row, keys).ifPresent(visitor);
                    } else {
                        visitor.accept(decryptOrLock(row));
                    }
                });
    }
}
