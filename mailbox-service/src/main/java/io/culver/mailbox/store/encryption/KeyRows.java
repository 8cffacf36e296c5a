package io.culver.mailbox.store.encryption;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.codec.MasterKeys;
import io.culver.storage.codec.SealingKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/**
 * The rows of the registry that have the {@link KeyChain} and the {@link DataKey}s. Damaged rows
 * fail with {@code CORRUPTION}. Thread-safe.
 */
public record KeyRows(Registry registry, MasterKeys masters, RandomGenerator random) {
    public static final String CHAIN_SECTION = CoreSections.STORE.at().text();
    public static final String CHAIN = "encryption";

    /** The number of sections with data keys. */
    public static final int SECTIONS = 4_096;

    private static final int PAGE = 500;

    /** Absent unless the store is encrypted. */
    public Optional<KeyChain> chain() {
        return registry.find(CHAIN_SECTION, CHAIN).map(it -> KeyCodec.decodeChain(it.value()));
    }

    /** Adds the chain unless there is a sound one, and returns the stored one. */
    public KeyChain begin(KeyChain first) {
        var row = new Registry.Row(CHAIN_SECTION, CHAIN, KeyCodec.encode(first));
        if (!registry.add(row)) {
            registry.find(CHAIN_SECTION, CHAIN)
                    .filter(KeyRows::isDamagedChain)
                    .ifPresent(it -> {
                        var _ = registry.replace(it, row.value());
                    });
        }
        return chain().orElseThrow();
    }

    private static boolean isDamagedChain(Registry.Row row) {
        try {
            var _ = KeyCodec.decodeChain(row.value());
            return false;
        } catch (MailException damage) {
            return !damage.has(Cause.NEWER_FORMAT);
        }
    }

    /** Changes the chain atomically, and returns the result. */
    @CanIgnoreReturnValue
    public KeyChain changeChain(UnaryOperator<KeyChain> change) {
        while (true) {
            Registry.Row row = registry.find(CHAIN_SECTION, CHAIN).orElseThrow();
            KeyChain before = KeyCodec.decodeChain(row.value());
            KeyChain after = change.apply(before);
            if (after.equals(before) || registry.replace(row, KeyCodec.encode(after))) {
                return after;
            }
        }
    }

    public Optional<DataKey> find(AccountId account) {
        return row(account).map(it -> KeyCodec.decodeKey(account, it.value()));
    }

    /** Absent also if the row is damaged. */
    public Optional<DataKey> findSound(AccountId account) {
        return row(account).flatMap(it -> sound(account, it));
    }

    /** Absent also if the chain is damaged. */
    public Optional<KeyChain> soundChain() {
        return sound(this::chain).flatMap(it -> it);
    }

    static Optional<DataKey> sound(AccountId account, Registry.Row row) {
        return sound(() -> KeyCodec.decodeKey(account, row.value()));
    }

    /** Absent if the row is damaged. That of a later release is not. */
    public static <T> Optional<T> sound(Supplier<T> row) {
        try {
            return Optional.of(row.get());
        } catch (MailException failure) {
            failure.rethrowUnless(MailError.CORRUPTION);
            if (failure.has(Cause.NEWER_FORMAT)) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /** Adds, replaces or deletes a row, which may be damaged. Returns false if it has changed. */
    boolean exchange(AccountId account, Optional<Registry.Row> expected, Optional<DataKey> next) {
        if (next.isEmpty()) {
            return expected.map(registry::delete).orElse(true);
        }
        Octets value = KeyCodec.encode(next.get());
        if (expected.isPresent()) {
            return expected.get().value().equals(value) || registry.replace(expected.get(), value);
        }
        return registry.add(
                new Registry.Row(
                        CoreSections.DATA_KEY.of(account).text(), account.toString(), value));
    }

    Optional<Registry.Row> row(AccountId account) {
        return registry.find(CoreSections.DATA_KEY.of(account).text(), account.toString());
    }

    /** The accounts that have a row in a section, each with what decodes it. */
    public Map<AccountId, Supplier<DataKey>> list(int section) {
        String name = CoreSections.DATA_KEY.at(HexFormat.of().toHexDigits(section, 3)).text();
        Map<AccountId, Supplier<DataKey>> found = new LinkedHashMap<>();
        String after = "";
        List<Registry.Row> page;
        do {
            page = registry.list(name, after, PAGE);
            for (Registry.Row row : page) {
                var account = new AccountId(UUID.fromString(row.name()));
                found.put(account, () -> KeyCodec.decodeKey(account, row.value()));
                after = row.name();
            }
        } while (page.size() == PAGE);
        return found;
    }

    /** Stores a new random key. Returns false if the account has one. */
    public boolean add(AccountId account, KeyChain chain, Instant usedFrom, boolean hasPlainData) {
        byte[] key = new byte[SealingKey.OCTETS];
        random.nextBytes(key);
        Octets form = encrypt(account, Octets.wrap(key), chain.active());
        var stored =
                new DataKey(
                        account,
                        Map.of(chain.active(), form),
                        usedFrom,
                        hasPlainData,
                        Optional.empty());
        return exchange(account, Optional.empty(), Optional.of(stored));
    }

    /** Changes an account's row atomically, and returns the result; absent if it has none. */
    @CanIgnoreReturnValue
    public Optional<DataKey> change(AccountId account, UnaryOperator<DataKey> change) {
        for (Optional<Registry.Row> row = row(account); row.isPresent(); row = row(account)) {
            DataKey before = KeyCodec.decodeKey(account, row.get().value());
            DataKey after = change.apply(before);
            if (after.equals(before) || registry.replace(row.get(), KeyCodec.encode(after))) {
                return Optional.of(after);
            }
        }
        return Optional.empty();
    }

    /** Deletes a key for good. Returns false if its row has changed. */
    public boolean delete(DataKey key) {
        Optional<Registry.Row> row = row(key.account());
        return row.isEmpty()
                || (KeyCodec.decodeKey(key.account(), row.get().value()).equals(key)
                        && registry.delete(row.get()));
    }

    /**
     * The key with a form for the active master key, and without those for retired ones. Fails with
     * {@code UNAVAILABLE} if a master key is missing.
     */
    public DataKey rotated(DataKey key, KeyChain chain) {
        Map<String, Octets> forms = new HashMap<>(key.forms());
        forms.computeIfAbsent(
                chain.active(), master -> encrypt(key.account(), decrypt(key), master));
        // Not those that this chain lacks: a later rotation may have added one.
        chain.retired().forEach(forms::remove);
        return key.withForms(forms);
    }

    Octets encrypt(AccountId account, Octets key, String master) {
        return masters.find(master)
                .orElseThrow(() -> missing(List.of(master)))
                .seal(key.asReadOnlyBuffer(), place(account), random);
    }

    /** Fails with {@code UNAVAILABLE} unless a master key opens it. */
    Octets decrypt(DataKey key) {
        return open(key).orElseThrow(() -> missing(key.forms().keySet()));
    }

    /** Absent unless a master key opens it. */
    public Optional<Octets> open(DataKey key) {
        return open(key, masters);
    }

    /** The same with other master keys. */
    public static Optional<Octets> open(DataKey key, MasterKeys masters) {
        for (Map.Entry<String, Octets> form : key.forms().entrySet()) {
            Optional<Octets> plain =
                    masters.find(form.getKey())
                            .flatMap(it ->
                                    it.open(
                                            form.getValue(),
                                            0,
                                            form.getValue().size(),
                                            place(key.account())));
            if (plain.isPresent()) {
                return plain;
            }
        }
        return Optional.empty();
    }

    /** Callers may show the text to users. */
    static MailException missing(Collection<String> masters) {
        return Cause.MISSING_KEY.because(
                "master key " + String.join(" or ", new TreeSet<>(masters)));
    }

    private static byte[] place(AccountId account) {
        return ("data key " + account).getBytes(StandardCharsets.US_ASCII);
    }
}
