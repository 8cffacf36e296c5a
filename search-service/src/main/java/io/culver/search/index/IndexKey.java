package io.culver.search.index;

import io.culver.model.Octets;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/** The key of one account's index. It is never written to the disk. ADR 0136 */
public final class IndexKey {
    private static final int OCTETS = 32;

    private final SecretKey key;
    private final long id;

    /**
     * Takes a key for AES-256.
     *
     * @param id names the key in files, and reveals nothing about it
     */
    public IndexKey(Octets key, long id) {
        if (key.size() != OCTETS) {
            throw new IllegalArgumentException("a key has " + OCTETS + " octets");
        }
        this.key = new SecretKeySpec(key.toArray(), "AES");
        this.id = id;
    }

    SecretKey secret() {
        return key;
    }

    public long id() {
        return id;
    }
}
