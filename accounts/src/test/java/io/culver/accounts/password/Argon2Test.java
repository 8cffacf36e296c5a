package io.culver.accounts.password;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.PasswordHash;
import io.culver.model.DataSize;
import io.culver.model.Secret;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Argon2id hashes and their PHC strings. */
class Argon2Test {
    private final Argon2 argon2 = new Argon2(new Random(1), DataSize.ofMebibytes(19));

    @Test
    void matchesOnlyThePasswordThatWasHashed() {
        PasswordHash hash = argon2.hash(Secret.of("correct horse"));

        assertTrue(matches(hash, "correct horse"));
        assertFalse(matches(hash, "correct hors"));
        assertFalse(matches(hash, ""));
    }

    @Test
    void saltsEveryHash() {
        assertNotEquals(argon2.hash(Secret.of("same")).phc(), argon2.hash(Secret.of("same")).phc());
    }

    /** Made by the reference implementation: {@code argon2 somesalt -id -t 2 -k 256 -p 1}. */
    @Test
    void agreesWithTheReferenceImplementation() {
        var stored =
                new PasswordHash(
                        "$argon2id$v=19$m=256,t=2,p=1$c29tZXNhbHQ"
                                + "$nf65EOgLrQMR/uIPnA4rEsF5h7TKyQwu9U1bMCHGi/4");

        assertTrue(matches(stored, "password"));
        assertFalse(matches(stored, "passwore"));
    }

    @Test
    void writesTheStringThatItReads() {
        PasswordHash hash = argon2.hash(Secret.of("secret"));

        assertTrue(hash.phc().startsWith("$argon2id$v=19$m=19456,t=2,p=1$"));
        assertEquals(hash, PhcString.parse(hash.phc()).toPasswordHash());
    }

    private static boolean matches(PasswordHash hash, String password) {
        return HashSchemes.verifier(hash).matches(Secret.of(password));
    }
}
