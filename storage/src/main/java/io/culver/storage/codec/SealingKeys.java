package io.culver.storage.codec;

import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** The keys in a file of the operator, which encrypt credentials or the keys of accounts. */
public final class SealingKeys {
    /** First octet of what is sealed. No other stored value begins with it. */
    private static final byte SEALED = (byte) 0xE0;

    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}=?");

    /** A byte order mark can be in any line, as a rotation puts a new line before the old ones. */
    private static final Pattern BESIDE_KEY = Pattern.compile("(?s)#.*|^[\\uFEFF\\h]+|\\h+(?=#|$)");

    private final List<SealingKey> keys;
    private final RandomGenerator random;
    private volatile Runnable beforeSealing = () -> {};

    private SealingKeys(List<SealingKey> keys, RandomGenerator random) {
        this.keys = keys;
        this.random = random;
    }

    /**
     * Reads keys, each as 32 octets in base64 in a line of its own. A comment begins with {@code
     * #}. The first key seals; all can open. Without keys, nothing is sealed.
     *
     * @param random must be cryptographically secure
     * @throws IllegalArgumentException with the number of a line that is no key, never its text
     */
    public static SealingKeys parse(List<String> lines, RandomGenerator random) {
        List<SealingKey> keys = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String key = BESIDE_KEY.matcher(lines.get(i)).replaceAll("").strip();
            if (KEY.matcher(key).matches()) {
                keys.add(new SealingKey(Base64.getDecoder().decode(key)));
            } else if (!key.isEmpty()) {
                throw new IllegalArgumentException(
                        "line %s is neither a comment nor a key of 32 octets in base64, as 'openssl rand -base64 32' prints it"
                                .formatted(i + 1));
            }
        }
        return new SealingKeys(List.copyOf(keys), random);
    }

    /** No keys: values are stored as they are. */
    public static SealingKeys none() {
        return parse(List.of(), new SecureRandom());
    }

    List<SealingKey> all() {
        return keys;
    }

    /** In the order of the keys. */
    public List<String> fingerprints() {
        return keys.stream().map(SealingKey::fingerprint).toList();
    }

    /** Runs this before the first key seals a value. If it fails, nothing is sealed. */
    public void watch(Runnable beforeSealing) {
        this.beforeSealing = beforeSealing;
    }

    /** The same keys, for values whose loss does no harm. */
    public SealingKeys unwatched() {
        return new SealingKeys(keys, random);
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /**
     * Seals a value; returns it unchanged if there are no keys.
     *
     * @param place where the value is stored; once sealed, it can be opened only there
     */
    public Octets seal(Octets value, byte[] place) {
        if (keys.isEmpty()) {
            return value;
        }
        beforeSealing.run();
        Octets sealed = keys.getFirst().seal(value.asReadOnlyBuffer(), place, random);
        return Octets.wrap(
                ByteBuffer.allocate(1 + sealed.size()).put(SEALED).put(sealed.shared()).array());
    }

    /** Opens a value, which need not be sealed. Empty if no key opens it. */
    public Optional<Octets> open(Octets stored, byte[] place) {
        return isSealed(stored)
                ? keys.stream().flatMap(key -> open(key, stored, place).stream()).findFirst()
                : Optional.of(stored);
    }

    /** Whether a value is as {@link #seal} would return it now. */
    public boolean isCurrent(Octets stored, byte[] place) {
        return keys.isEmpty()
                || (isSealed(stored) && open(keys.getFirst(), stored, place).isPresent());
    }

    public static boolean isSealed(Octets stored) {
        return stored.size() > 0 && stored.shared()[0] == SEALED;
    }

    private static Optional<Octets> open(SealingKey key, Octets stored, byte[] place) {
        return key.open(stored, 1, stored.size() - 1, place);
    }
}
