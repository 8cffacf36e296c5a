package io.culver.storage.codec;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The operator's keys that encrypt data keys. Their file can change while the process runs. A key
 * that was read once stays usable, so that a mistake in the file stops nothing. Thread-safe.
 */
public final class MasterKeys {
    public static final String SETTING = "culver.mailbox.master-keys";

    /** Without a file. */
    public static final MasterKeys NONE = new MasterKeys(SealingKeys::none);

    private static final byte[] PROOF = "safe copy".getBytes(StandardCharsets.US_ASCII);

    private final Supplier<SealingKeys> file;
    private final Map<String, SealingKey> known = new ConcurrentHashMap<>();

    /**
     * @param file reads the file; fails with any exception if it cannot be used
     */
    public MasterKeys(Supplier<SealingKeys> file) {
        this.file = file;
        learn(file.get());
    }

    private void learn(SealingKeys keys) {
        keys.all().forEach(it -> known.put(it.fingerprint(), it));
    }

    public boolean isEmpty() {
        return known.isEmpty();
    }

    /**
     * The fingerprints of the keys that the file has now, in its order; none if it cannot be used.
     */
    public List<String> inFile() {
        try {
            SealingKeys keys = file.get();
            learn(keys);
            return keys.fingerprints();
        } catch (RuntimeException _) {
            return List.of();
        }
    }

    /** Why the file cannot be used now, if so. */
    public Optional<String> fault() {
        try {
            learn(file.get());
            return Optional.empty();
        } catch (RuntimeException failure) {
            return Optional.of(String.valueOf(failure.getMessage()));
        }
    }

    /** Reads the file again if the key is unknown. */
    public Optional<SealingKey> find(String fingerprint) {
        if (!known.containsKey(fingerprint)) {
            var _ = inFile();
        }
        return Optional.ofNullable(known.get(fingerprint));
    }

    public List<SealingKey> known() {
        return List.copyOf(known.values());
    }

    /**
     * A text that only the holder of a key can compute. Unlike the fingerprint, it is never shown.
     */
    public static String proof(SealingKey key) {
        return key.derive(PROOF).fingerprint();
    }

    public static List<String> proofs(SealingKeys keys) {
        return keys.all().stream().map(MasterKeys::proof).toList();
    }
}
