package io.culver.model;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256. FIPS 180-4 */
public final class Sha256 {
    private Sha256() {}

    public static MessageDigest create() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
