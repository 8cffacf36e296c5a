package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The data keys of tasks and files that are not of one account. They can have the mail of any, so
 * the installation's key, which never changes, would keep an erased account readable in old
 * backups. Each master key has such a key, and takes it along when it is retired. Thread-safe.
 */
final class CommonKeys {
    /**
     * The first half of an owner's id; the second is the fingerprint. No account has such an id.
     */
    private static final long OWNERS = 0x636f_6d6d_6f6e_0000L;

    private final EncryptionConfig config;
    private final Registry stored;
    private final Map<String, SealingKey> cache = new ConcurrentHashMap<>();

    CommonKeys(EncryptionConfig config, Registry stored) {
        this.config = config;
        this.stored = stored;
    }

    /** The master key whose common key has encrypted the value; absent if an account's has. */
    static Optional<String> masterOf(OwnedValue value) {
        UUID id = value.place().owner().value();
        return id.getMostSignificantBits() == OWNERS
                ? Optional.of(HexFormat.of().toHexDigits(id.getLeastSignificantBits()))
                : Optional.empty();
    }

    Octets encrypt(SealingKey master, Place place, Octets plain) {
        var owner = new UUID(OWNERS, HexFormat.fromHexDigitsToLong(master.fingerprint()));
        return OwnedValue.encrypt(
                findOrAdd(master), place.ownedBy(new AccountId(owner)), plain, config.random());
    }

    /** Replaces a lost or damaged key: no mail depends on it, but each command that is a task. */
    private SealingKey findOrAdd(SealingKey master) {
        while (true) {
            Optional<Registry.Row> row = row(master.fingerprint());
            Optional<SealingKey> key = row.flatMap(it -> open(master, it));
            if (key.isPresent()) {
                return key.get();
            }
            row.ifPresent(stored::delete);
            byte[] octets = new byte[SealingKey.OCTETS];
            config.random().nextBytes(octets);
            String name = name(master.fingerprint());
            Octets form = master.seal(ByteBuffer.wrap(octets), place(name), config.random());
            stored.add(new Registry.Row(KeyRows.CHAIN_SECTION, name, form));
        }
    }

    /** Absent if its key is gone. */
    Optional<Octets> decrypt(SealingKey master, OwnedValue value) {
        return Optional.ofNullable(cache.get(master.fingerprint()))
                .flatMap(value::decrypt)
                .or(() -> load(master).flatMap(value::decrypt));
    }

    private Optional<SealingKey> load(SealingKey master) {
        Optional<SealingKey> key = row(master.fingerprint()).flatMap(it -> open(master, it));
        key.ifPresent(it -> cache.put(master.fingerprint(), it));
        return key;
    }

    void delete(String master) {
        row(master).ifPresent(stored::delete);
    }

    private Optional<Registry.Row> row(String master) {
        return stored.find(KeyRows.CHAIN_SECTION, name(master));
    }

    private static Optional<SealingKey> open(SealingKey master, Registry.Row row) {
        return master.open(row.value(), 0, row.value().size(), place(row.name()))
                .map(it -> new SealingKey(it.shared()));
    }

    private static String name(String master) {
        return "common-key-" + master;
    }

    private static byte[] place(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }
}
