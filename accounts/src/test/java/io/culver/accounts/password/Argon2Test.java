package io.culver.accounts.password;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.DataSize;
import io.culver.model.Secret;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"19456, 2, 32, Grüße", "8, 1, 16, ''", "35, 10, 64, a"})
    void libsodiumAndJavaAgree(int memory, int passes, int octets, String password) {
        Assumptions.assumeTrue(
                Files.exists(Path.of("/usr/lib/x86_64-linux-gnu/libsodium.so.23"))
                        || Sodium.INSTALLED.isPresent(),
                "needs libsodium");
        var cost = new PhcString.Cost(memory, passes, 1);
        byte[] salt = new byte[16];
        new Random(memory).nextBytes(salt);
        assertArrayEquals(
                Argon2.deriveInJava(
                        Secret.of(password), PhcString.Kind.ARGON2ID, cost, salt, octets),
                Sodium.INSTALLED
                        .orElseThrow()
                        .derive(Secret.of(password), PhcString.Kind.ARGON2ID, cost, salt, octets)
                        .orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({
        "ARGON2I, 1, 16, 32",
        "ARGON2ID, 2, 16, 32",
        "ARGON2ID, 1, 24, 32",
        "ARGON2ID, 1, 16, 12"
    })
    void verifiesHashesThatLibsodiumDoesNotSupport(
            PhcString.Kind kind, int lanes, int saltOctets, int octets) {
        var cost = new PhcString.Cost(64, 3, lanes);
        byte[] salt = new byte[saltOctets];
        PasswordHash hash =
                new PhcString(
                                kind,
                                cost,
                                salt,
                                Argon2.deriveInJava(Secret.of("right"), kind, cost, salt, octets))
                        .toPasswordHash();
        assertTrue(matches(hash, "right"));
        assertFalse(matches(hash, "wrong"));
    }

    @Test
    void ignoresLibrariesThatAreMissingOrOthers() {
        assertEquals(Optional.empty(), Sodium.find(List.of("libmissing.so", "libc.so.6")));
    }

    @Test
    void javaReusesTheMemoryOfAHash() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            var _ =
                    Argon2.deriveInJava(
                            Secret.of("x"),
                            PhcString.Kind.ARGON2ID,
                            new PhcString.Cost(19_456, 1, 1),
                            new byte[16],
                            32);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertTrue(least < 1 << 20, least + " octets");
    }
}
