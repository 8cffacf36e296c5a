package io.culver.accounts.password;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.params.KeyParameter;

/** PBKDF2 hashes of Dovecot and of LDAP directories. RFC 8018 §5.2 */
final class Pbkdf2Hash {
    /** Bounds the time of a login to about a second of a core. */
    private static final int ROUNDS_MAX = 1_000_000;

    /** Dovecot's: {@code $1$salt$rounds$hash}. The salt is text, the hash hexadecimal. */
    private static final Pattern DOVECOT =
            Pattern.compile("\\$1\\$([^$]{1,64})\\$(\\d{1,7})\\$([0-9a-f]{40})");

    /** {@code rounds$salt$hash} in Base64, in which OpenLDAP writes a dot for a plus sign. */
    private static final Pattern LDAP =
            Pattern.compile("(\\d{1,7})\\$([A-Za-z0-9./+]{1,128}=*)\\$([A-Za-z0-9./+]{1,86}=*)");

    private Pbkdf2Hash() {}

    static PasswordVerifier parse(String hash, Supplier<Digest> digest) {
        Matcher dovecot = DOVECOT.matcher(hash);
        if (dovecot.matches()) {
            return verifier(
                    digest,
                    dovecot.group(2),
                    dovecot.group(1).getBytes(StandardCharsets.UTF_8),
                    HexFormat.of().parseHex(dovecot.group(3)));
        }
        Matcher ldap = LDAP.matcher(hash);
        if (ldap.matches()) {
            return verifier(digest, ldap.group(1), base64(ldap.group(2)), base64(ldap.group(3)));
        }
        throw new IllegalArgumentException("broken salt or hash");
    }

    private static byte[] base64(String text) {
        return Base64.getDecoder().decode(text.replace('.', '+'));
    }

    private static PasswordVerifier verifier(
            Supplier<Digest> digest, String rounds, byte[] salt, byte[] expected) {
        int count = rounds(rounds);
        if (expected.length != digest.get().getDigestSize()) {
            throw new IllegalArgumentException("wrong length");
        }
        return password ->
                MessageDigest.isEqual(
                        expected,
                        derive(digest.get(), password.reveal(), salt, count, expected.length));
    }

    /** Parses a number of rounds that a login may take. */
    static int rounds(String digits) {
        int count = Integer.parseInt(digits);
        if (count < 1 || count > ROUNDS_MAX) {
            throw new IllegalArgumentException("more than " + ROUNDS_MAX + " rounds, or none");
        }
        return count;
    }

    static byte[] derive(Digest digest, byte[] password, byte[] salt, int rounds, int octets) {
        var generator = new PKCS5S2ParametersGenerator(digest);
        generator.init(password, salt, rounds);
        return ((KeyParameter) generator.generateDerivedMacParameters(Byte.SIZE * octets)).getKey();
    }
}
