package io.culver.mailbox.order;

import io.culver.model.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Hashes message ids to 8 octets, to save the memory of their text. The hash is keyed with a
 * secret, so senders cannot construct collisions. Among a million ids, the probability of an
 * accidental collision is below 1 in 10 million. Not thread-safe.
 */
final class MessageIdHashes {
    /** The value for a missing id. */
    static final long NONE = 0;

    private final byte[] secret;
    private final MessageDigest digest;

    MessageIdHashes(byte[] secret) {
        this.secret = secret.clone();
        digest = Sha256.create();
    }

    /** Hashes an id. Ids are case-sensitive. RFC 5256 §3 */
    long of(String id) {
        digest.update(secret);
        long number =
                ByteBuffer.wrap(digest.digest(id.getBytes(StandardCharsets.ISO_8859_1))).getLong();
        return number == NONE ? 1 : number;
    }
}
