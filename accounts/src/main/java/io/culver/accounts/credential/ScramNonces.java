package io.culver.accounts.credential;

import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.random.RandomGenerator;

/**
 * Nonces that any node can check without having made them: each contains its time and a code that
 * only nodes can compute. So a proof expires after about a minute. RFC 5802 §5.1
 */
public final class ScramNonces {
    private static final Duration VALIDITY = Duration.ofMinutes(1);
    private static final int RANDOM = 16;
    private static final int CODE = 16;
    private static final int LENGTH = Long.BYTES + RANDOM + CODE;

    private final Octets key;
    private final Clock clock;
    private final RandomGenerator random;

    /**
     * @param key the same on all nodes
     * @param random must be cryptographically secure
     */
    public ScramNonces(Octets key, Clock clock, RandomGenerator random) {
        this.key = key;
        this.clock = clock;
        this.random = random;
    }

    /** Returns a new nonce. */
    public String next() {
        byte[] unique = new byte[RANDOM];
        random.nextBytes(unique);
        ByteBuffer nonce = ByteBuffer.allocate(LENGTH).putLong(clock.millis()).put(unique);
        return encode(nonce.put(code(nonce.array())).array());
    }

    /**
     * Whether a node made this nonce at most a minute before or after this node's time, as nodes'
     * clocks may differ.
     */
    public boolean isValid(String nonce) {
        byte[] octets;
        try {
            octets = Base64.getUrlDecoder().decode(nonce);
        } catch (IllegalArgumentException notBase64) {
            return false;
        }
        if (octets.length != LENGTH) {
            return false;
        }
        byte[] code = Arrays.copyOfRange(octets, LENGTH - CODE, LENGTH);
        long age = clock.millis() - ByteBuffer.wrap(octets).getLong();
        return MessageDigest.isEqual(code, code(octets)) && Math.abs(age) <= VALIDITY.toMillis();
    }

    /** Covers everything before the code. */
    private byte[] code(byte[] nonce) {
        String covered = encode(Arrays.copyOf(nonce, LENGTH - CODE));
        return Arrays.copyOf(ScramSha256.hmac(key.toArray(), covered).toArray(), CODE);
    }

    private static String encode(byte[] octets) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(octets);
    }
}
