package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.Registry.Row;
import io.culver.mailbox.store.Encryption;
import io.culver.model.AccountId;
import io.culver.model.Release;
import io.culver.storage.StoreMarks;
import io.culver.storage.catalogue.Fate;
import io.culver.storage.catalogue.Section;
import java.util.Optional;

/** Encrypts and decrypts the value of a row of the registry, as its section declares. */
record RowCipher(
        EncryptionConfig config,
        StoreCipher cipher,
        DataKeys keys,
        PassingRows passing,
        StoreMarks marks,
        Finalization finalization) {
    /** Absent if the section stays readable, and on a node without master keys. */
    Optional<Section> declaration(String section) {
        return cipher.hasKeys() ? find(section) : Optional.empty();
    }

    private Optional<Section> find(String section) {
        for (Section it : config.sections()) {
            if (it.has(section)) {
                return Optional.of(it);
            }
        }
        return Optional.empty();
    }

    boolean hidesNames(String section) {
        return declaration(section)
                .filter(it -> it.encryption() == Section.Key.HIDDEN_NAMES)
                .isPresent();
    }

    Optional<AccountId> accountOf(Row row) {
        return find(row.section()).flatMap(it -> it.accountOf(row.section(), row.name()));
    }

    private Place place(Row row) {
        return Place.ofRow(accountOf(row).orElse(Encryption.INSTALLATION), row);
    }

    private static boolean isPlainIn07(Section section) {
        return Release.V0_7.isBefore(section.secrecy().since());
    }

    /** Absent if the row is written as it is. */
    private Optional<Section> toEncrypt(Row row) {
        return declaration(row.section())
                .filter(_ -> row.value().size() > 0)
                .filter(it -> !isPlainIn07(it) || finalization.getAsBoolean());
    }

    /** A standby can get a row before its account, which then gets its key early. */
    void beforeAdding(Row row) {
        toEncrypt(row)
                .filter(it -> it.fate().standby() == Fate.Standby.SHIPPED)
                .flatMap(_ -> accountOf(row))
                .filter(it -> keys.forWriting(it).isEmpty())
                .ifPresent(keys::beforeCreation);
    }

    Row encrypt(Row row, Optional<AccountId> owner) {
        Optional<Section> section = toEncrypt(row);
        if (section.isEmpty()) {
            return row;
        }
        if (section.get().encryption() != Section.Key.OWNERS_KEY) {
            return row.with(cipher.encrypt(place(row), row.value()));
        }
        Release release = isPlainIn07(section.get()) ? Release.V0_8 : marks.release();
        return row.with(passing.encrypt(row, owner, release));
    }

    /** The form in which this version would have stored a row; absent if that costs reads. */
    Optional<Row> predict(Row row, Optional<AccountId> owner) {
        boolean needsReads =
                toEncrypt(row)
                        .filter(it -> it.encryption() == Section.Key.OWNERS_KEY)
                        .filter(it -> owner.isEmpty() || !isPlainIn07(it))
                        .isPresent();
        return needsReads ? Optional.empty() : Optional.of(encrypt(row, owner));
    }

    private static boolean isPlain(Row row) {
        return !StoreCipher.mayBeEncrypted(row.value().shared()) && !OwnedValue.mayBe(row.value());
    }

    Row decrypt(Row row) {
        Optional<Section> section = isPlain(row) ? Optional.empty() : find(row.section());
        if (section.isEmpty()) {
            return row;
        }
        return row.with(
                section.get().encryption() == Section.Key.OWNERS_KEY
                        ? passing.decrypt(row)
                        : cipher.decrypt(place(row), row.value()));
    }

    /**
     * Whether a stored row should be encrypted and is not, or has the common key of another master
     * key than this one. Tasks and files are left to their topics, which know their owners.
     */
    boolean isOutdated(Row row, String master) {
        Optional<Section> section = toEncrypt(row);
        if (section.isEmpty() || section.get().encryption() != Section.Key.OWNERS_KEY) {
            return section.isPresent() && isPlain(row);
        }
        Optional<String> own =
                OwnedValue.parse(place(row), row.value()).flatMap(CommonKeys::masterOf);
        return isPlainIn07(section.get())
                && (isPlain(row) || own.filter(it -> !it.equals(master)).isPresent());
    }

    /** The present form of an outdated row; absent if it has none, or cannot be read. */
    Optional<Row> converted(Row stored) {
        return Optional.of(decrypt(stored))
                .filter(it -> isPlain(it) && !it.value().equals(Registry.LOCKED))
                .map(it -> encrypt(it, Optional.empty()))
                .filter(it -> !isPlain(it));
    }
}
