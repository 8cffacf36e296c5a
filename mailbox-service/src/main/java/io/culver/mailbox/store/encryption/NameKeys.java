package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.Registry;
import io.culver.accounts.store.Registry.Row;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.KeyChain;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The data keys of {@link HiddenNames}. Whoever has one can read all its names, so it never passes
 * to the next master key: each rotation makes a new one. Thread-safe. ADR 0135
 *
 * @param isFinalized whether no node of 0.7 can read the store any more
 */
record NameKeys(
        Registry stored, EncryptionConfig config, DataKeys keys, BooleanSupplier isFinalized) {
    private static final String SECTION = CoreSections.HIDDEN_KEY.at().text();

    /** There is one, and one more for each rotation that has not ended. */
    private static final int MOST = 100;

    /**
     * One stored key.
     *
     * @param key absent if the row is damaged, or of a master key that the store no longer uses
     * @param age the position of its master key in the chain
     */
    record Stored(Row row, String master, Optional<SealingKey> key, int age) {}

    /** The oldest first. */
    List<Stored> all() {
        List<Row> rows = stored.list(SECTION, "", MOST);
        Optional<KeyChain> chain = rows.isEmpty() ? Optional.empty() : keys.chain();
        return chain.map(it -> open(rows, it)).orElse(List.of());
    }

    private List<Stored> open(List<Row> rows, KeyChain chain) {
        return rows.stream()
                .map(it -> open(it, chain))
                .sorted(Comparator.comparingInt(Stored::age))
                .toList();
    }

    private Stored open(Row row, KeyChain chain) {
        String master = row.name().split(" ", 2)[0];
        Optional<SealingKey> key =
                Optional.of(master)
                        .filter(chain.needed()::contains)
                        .map(this::master)
                        .flatMap(it ->
                                it.open(row.value(), 0, row.value().size(), place(row.name())))
                        .map(it -> new SealingKey(it.shared()));
        return new Stored(row, master, key, chain.keys().indexOf(master));
    }

    private SealingKey master(String fingerprint) {
        return config.keys()
                .find(fingerprint)
                .orElseThrow(() -> KeyRows.missing(List.of(fingerprint)));
    }

    private static byte[] place(String name) {
        return (SECTION + " " + name).getBytes(StandardCharsets.US_ASCII);
    }

    /** The oldest first. */
    List<SealingKey> usable() {
        return all().stream().flatMap(it -> it.key.stream()).toList();
    }

    /** Adds the key if there is none. Absent if new rows stay plain. */
    Optional<SealingKey> active() {
        return isFinalized.getAsBoolean() ? keys.chain().map(this::activeIn) : Optional.empty();
    }

    private SealingKey activeIn(KeyChain chain) {
        return lastOf(chain.active(), open(stored.list(SECTION, "", MOST), chain))
                .flatMap(Stored::key)
                .orElseGet(() -> add(chain.active()));
    }

    /** If two nodes add a key at once, both are usable, and the one that sorts last is active. */
    static Optional<Stored> lastOf(String master, List<Stored> keys) {
        return keys.stream()
                .filter(it -> it.master.equals(master) && it.key.isPresent())
                .reduce((_, later) -> later);
    }

    private SealingKey add(String master) {
        byte[] octets = new byte[SealingKey.OCTETS];
        config.random().nextBytes(octets);
        var key = new SealingKey(octets);
        String name = master + " " + key.fingerprint();
        Octets sealed = master(master).seal(ByteBuffer.wrap(octets), place(name), config.random());
        stored.add(new Row(SECTION, name, sealed));
        return key;
    }
}
