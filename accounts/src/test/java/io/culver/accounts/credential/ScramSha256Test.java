package io.culver.accounts.credential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.access.ExtraCredential.ScramKeys;
import io.culver.model.Octets;
import io.culver.model.Secret;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The example of RFC 7677 §3, and nonces. */
class ScramSha256Test {
    private static final String SALT = "W22ZaJ0SNY7soEsUEjb6gQ==";
    private static final String NONCE = "rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String MESSAGE =
            "n=user,r=rOprNGfwEbeRWgbNEkqO,r=" + NONCE + ",s=" + SALT + ",i=4096,c=biws,r=" + NONCE;
    private static final Octets PROOF = octets("dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=");

    private static Octets octets(String base64) {
        return Octets.wrap(Base64.getDecoder().decode(base64));
    }

    private static ScramKeys keys(String password) {
        return ScramSha256.keys(Secret.of(password), octets(SALT), 4096, Octets.EMPTY);
    }

    @Test
    void verifiesTheExampleOfTheRfc() {
        ScramKeys keys = keys("pencil");

        assertTrue(ScramSha256.isValid(PROOF, MESSAGE, keys));
        assertEquals(
                octets("6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4="),
                ScramSha256.serverProof(MESSAGE, keys));
    }

    @Test
    void refusesOtherPasswordsMessagesAndProofs() {
        assertFalse(ScramSha256.isValid(PROOF, MESSAGE, keys("Pencil")));
        assertFalse(ScramSha256.isValid(PROOF, MESSAGE + "x", keys("pencil")));
        assertFalse(ScramSha256.isValid(Octets.EMPTY, MESSAGE, keys("pencil")));
    }

    /** Clients normalize compatibility characters away. RFC 5802 §2.2 */
    @Test
    void normalizesPasswords() {
        assertEquals(keys("1\u20442"), keys("\u00BD"));
    }

    @Test
    void noncesAreValidForAMinute() {
        var clock = new ManualClock();
        var nonces = new ScramNonces(Octets.wrap(new byte[] {1}), clock, new Random(1));
        var otherNode = new ScramNonces(Octets.wrap(new byte[] {1}), clock, new Random(2));
        var stranger = new ScramNonces(Octets.wrap(new byte[] {2}), clock, new Random(1));
        String nonce = nonces.next();

        assertNotEquals(nonce, nonces.next());
        assertTrue(otherNode.isValid(nonce));
        assertFalse(stranger.isValid(nonce));
        assertFalse(nonces.isValid(nonce.substring(1)));
        assertFalse(nonces.isValid("A" + nonce.substring(1, 20) + "A" + nonce.substring(21)));
        clock.advance(Duration.ofSeconds(61));
        assertFalse(nonces.isValid(nonce));
    }
}
