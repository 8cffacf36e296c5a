package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.PassingKeys;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.storage.catalogue.SectionName;
import io.culver.storage.codec.SealingKey;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Encrypts the rows of tasks and files, which last for days: with the key of their account, or else
 * with one of the {@link CommonKeys}. Release 0.7 knows only the master key itself for them, so
 * that is used until the upgrade is finalized. Thread-safe. ADR 0132
 */
final class PassingRows implements PassingKeys {
    private static final byte[] USE_IN_0_7 = "passing rows".getBytes(StandardCharsets.US_ASCII);

    /** The row of a task can be large. */
    private static final int PAGE = 50;

    private final EncryptionConfig config;
    private final DataKeys keys;
    private final Registry stored;
    private final CommonKeys common;

    PassingRows(EncryptionConfig config, DataKeys keys, Registry stored) {
        this.config = config;
        this.keys = keys;
        this.stored = stored;
        common = new CommonKeys(config, stored);
    }

    private static Place place(Registry.Row row) {
        return Place.ofRow(Encryption.INSTALLATION, row);
    }

    /**
     * Does not cache the chain: a row that a rotation has passed must not get the old key again.
     */
    Octets encrypt(Registry.Row row, Optional<AccountId> owner, Release release) {
        boolean isFinalized = !release.isBefore(Release.V0_8);
        return owner.filter(_ -> isFinalized)
                .flatMap(it -> encryptFor(it, row))
                .or(() -> keys.chain().map(it -> encryptInCommon(it.active(), row, isFinalized)))
                .orElse(row.value());
    }

    /** Absent also if the key is missing: the tasks that mend this must be able to start. */
    private Optional<Octets> encryptFor(AccountId account, Registry.Row row) {
        Place place = Place.ofRow(account, row);
        try {
            return keys.forWriting(account)
                    .map(it -> OwnedValue.encrypt(it, place, row.value(), config.random()));
        } catch (MailException failure) {
            requireMissingKey(failure);
            return Optional.empty();
        }
    }

    private Octets encryptInCommon(String active, Registry.Row row, boolean isFinalized) {
        SealingKey master =
                config.keys().find(active).orElseThrow(() -> KeyRows.missing(List.of(active)));
        if (isFinalized) {
            return common.encrypt(master, place(row), row.value());
        }
        SealingKey key = master.derive(USE_IN_0_7);
        return Octets.wrap(
                ValueFormat.encrypt(key, place(row), row.value().shared(), config.random()));
    }

    /**
     * A row whose key is gone for good is returned as it is, and so counts as damaged. While the
     * key is only missing, the result is {@link Registry#LOCKED}.
     */
    Octets decrypt(Registry.Row row) {
        try {
            return OwnedValue.parse(place(row), row.value())
                    .flatMap(this::decrypt)
                    .or(() -> isOf07(row) ? decryptOf07(row) : Optional.empty())
                    .orElse(row.value());
        } catch (MailException failure) {
            requireMissingKey(failure);
            return Registry.LOCKED;
        }
    }

    private Optional<Octets> decrypt(OwnedValue value) {
        Optional<String> master = CommonKeys.masterOf(value);
        if (master.isEmpty()) {
            return value.decrypt(keys);
        }
        Optional<SealingKey> key = config.keys().find(master.get());
        if (key.isEmpty() && inUse().contains(master.get())) {
            throw KeyRows.missing(List.of(master.get()));
        }
        return key.flatMap(it -> common.decrypt(it, value));
    }

    private static boolean isOf07(Registry.Row row) {
        return ValueFormat.isEncrypted(place(row), row.value().shared());
    }

    private Optional<Octets> decryptOf07(Registry.Row row) {
        Function<SealingKey, Optional<Octets>> open = it -> openOf07(it, row);
        Optional<Octets> plain = openerOf07(row).flatMap(open);
        if (plain.isPresent()) {
            return plain;
        }
        Set<String> lacking = lacking(inUse().stream());
        if (!lacking.isEmpty()) {
            throw KeyRows.missing(lacking);
        }
        return openerOf07(row).flatMap(open); // the file has been read again
    }

    private Optional<SealingKey> openerOf07(Registry.Row row) {
        return config.keys().known().stream()
                .filter(it -> openOf07(it, row).isPresent())
                .findFirst();
    }

    private static Optional<Octets> openOf07(SealingKey master, Registry.Row row) {
        return ValueFormat.decrypt(master.derive(USE_IN_0_7), place(row), row.value().shared())
                .map(Octets::wrap);
    }

    private List<String> inUse() {
        return keys.chain().map(KeyChain::keys).orElse(List.of());
    }

    private Set<String> lacking(Stream<String> masters) {
        return masters.filter(it -> config.keys().find(it).isEmpty()).collect(Collectors.toSet());
    }

    private static void requireMissingKey(MailException failure) {
        if (!failure.has(Cause.MISSING_KEY)) {
            throw failure;
        }
    }

    @Override
    public Map<String, Set<String>> dependentRows(SectionName section) {
        Map<String, Set<String>> found = new TreeMap<>();
        String after = "";
        List<Registry.Row> page;
        do {
            page = stored.list(section.text(), after, PAGE);
            for (Registry.Row row : page) {
                found.put(row.name(), mastersOf(row));
                after = row.name();
            }
        } while (page.size() == PAGE);
        found.values().removeIf(Set::isEmpty);
        return found;
    }

    private Set<String> mastersOf(Registry.Row row) {
        if (!isOf07(row)) {
            return OwnedValue.parse(place(row), row.value())
                    .flatMap(CommonKeys::masterOf)
                    .map(Set::of)
                    .orElse(Set.of());
        }
        return openerOf07(row).map(it -> Set.of(it.fingerprint())).orElseGet(this::allLacking);
    }

    private Set<String> allLacking() {
        return lacking(
                keys.chain().stream()
                        .flatMap(it -> Stream.concat(it.keys().stream(), it.retired().stream())));
    }

    @Override
    public void delete(String master) {
        common.delete(master);
    }
}
