package io.culver.accounts.password;

import io.culver.model.Secret;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.codec.digest.HmacAlgorithms;
import org.apache.commons.codec.digest.HmacUtils;
import org.apache.commons.codec.digest.Md5Crypt;
import org.apache.commons.codec.digest.Sha2Crypt;
import org.apache.commons.codec.digest.UnixCrypt;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/**
 * Hashes of Unix's {@code crypt(3)}: DES, bcrypt, and the iterated digests {@code $1$}, {@code $5$}
 * and {@code $6$}.
 */
final class CryptHash {
    /** Bounds the time of a login to about a second of a core. */
    private static final int BCRYPT_COST_MAX = 14;

    /** Bounds the time of a login to a second of a core; to three with the longest password. */
    private static final int ROUNDS_MAX = 1_000_000;

    private static final Pattern BCRYPT =
            Pattern.compile("\\$2[aby]\\$(\\d\\d)\\$[./A-Za-z0-9]{53}");
    static final String BCRYPT_SHA256 = "$bcrypt-sha256$";
    private static final Pattern PREHASHED =
            Pattern.compile(
                    "\\$bcrypt-sha256\\$(?:(v=2),t=2b,r=|2[ab],)(\\d\\d?)\\$([./A-Za-z0-9]{22})\\$([./A-Za-z0-9]{31})");
    private static final Pattern MD5 =
            Pattern.compile("\\$1\\$[./A-Za-z0-9]{1,8}\\$[./A-Za-z0-9]{22}");
    private static final Pattern SHA256 =
            Pattern.compile(
                    "\\$5\\$(?:rounds=(\\d{1,9})\\$)?[./A-Za-z0-9]{1,16}\\$[./A-Za-z0-9]{43}");
    private static final Pattern SHA512 =
            Pattern.compile(
                    "\\$6\\$(?:rounds=(\\d{1,9})\\$)?[./A-Za-z0-9]{1,16}\\$[./A-Za-z0-9]{86}");

    private static final Pattern DES = Pattern.compile("[./A-Za-z0-9]{13}");

    private CryptHash() {}

    static boolean isDes(String hash) {
        return DES.matcher(hash).matches();
    }

    /** Parses a hash of the original kind, for which only eight octets of a password count. */
    static PasswordVerifier des(String hash) {
        if (!isDes(hash)) {
            throw broken();
        }
        return comparing(hash, password -> UnixCrypt.crypt(password.reveal(), hash));
    }

    /** Parses {@code $2y$10$…}. */
    static PasswordVerifier bcrypt(String hash) {
        checkCost(hash, BCRYPT, BCRYPT_COST_MAX);
        return password -> OpenBSDBCrypt.checkPassword(hash, password.reveal());
    }

    /**
     * Parses passlib's bcrypt of a digest in Base64, which Mailu stores. Version 2 keys the digest
     * with the salt.
     */
    static PasswordVerifier bcryptSha256(String hash) {
        Matcher parts = PREHASHED.matcher(hash);
        if (!parts.matches()) {
            throw broken();
        }
        String salt = parts.group(3);
        boolean isKeyed = parts.group(1) != null;
        PasswordVerifier inner =
                bcrypt(
                        String.format(
                                Locale.ROOT,
                                "$2b$%02d$%s%s",
                                Integer.parseInt(parts.group(2)),
                                salt,
                                parts.group(4)));
        return password -> {
            byte[] digest =
                    isKeyed
                            ? new HmacUtils(HmacAlgorithms.HMAC_SHA_256, salt)
                                    .hmac(password.reveal())
                            : DigestUtils.sha256(password.reveal());
            return inner.matches(Secret.of(Base64.getEncoder().encode(digest)));
        };
    }

    /** Parses {@code $1$salt$…}. */
    static PasswordVerifier md5(String hash) {
        if (!MD5.matcher(hash).matches()) {
            throw broken();
        }
        return comparing(hash, password -> Md5Crypt.md5Crypt(password.reveal(), hash));
    }

    /** Parses {@code $5$salt$…}, with or without {@code rounds=…$} before the salt. */
    static PasswordVerifier sha256(String hash) {
        checkCost(hash, SHA256, ROUNDS_MAX);
        return comparing(hash, password -> Sha2Crypt.sha256Crypt(password.reveal(), hash));
    }

    /** Parses {@code $6$salt$…}, with or without {@code rounds=…$} before the salt. */
    static PasswordVerifier sha512(String hash) {
        checkCost(hash, SHA512, ROUNDS_MAX);
        return comparing(hash, password -> Sha2Crypt.sha512Crypt(password.reveal(), hash));
    }

    private static void checkCost(String hash, Pattern form, int most) {
        Matcher parts = form.matcher(hash);
        if (!parts.matches()) {
            throw broken();
        }
        String cost = parts.group(1);
        if (cost != null && Integer.parseInt(cost) > most) {
            throw new IllegalArgumentException("more than " + most + " rounds");
        }
    }

    private static PasswordVerifier comparing(String hash, Function<Secret, String> crypt) {
        byte[] expected = hash.getBytes(StandardCharsets.US_ASCII);
        return password ->
                MessageDigest.isEqual(
                        expected, crypt.apply(password).getBytes(StandardCharsets.US_ASCII));
    }

    private static IllegalArgumentException broken() {
        return new IllegalArgumentException("broken salt or hash");
    }
}
