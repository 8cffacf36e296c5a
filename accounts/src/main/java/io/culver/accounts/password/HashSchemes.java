package io.culver.accounts.password;

import io.culver.accounts.store.PasswordHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount.Credential;
import io.culver.model.Secret;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.MD4Digest;
import org.bouncycastle.crypto.digests.MD5Digest;
import org.bouncycastle.crypto.digests.SHA1Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SHA512Digest;

/**
 * The forms of stored password hashes: Culver's own, and those of Dovecot, LDAP directories, Unix
 * and tools for Postfix, such as {@code $2y$10$…} and {@code {SSHA512}…}. The latter is stored as
 * {@code ${SSHA512}…}, since a {@link PasswordHash} begins with a dollar sign.
 */
public final class HashSchemes {
    /** {@code {SCHEME}hash} or {@code {SCHEME.encoding}hash}, in upper or lower case. */
    private static final Pattern SCHEME =
            Pattern.compile("\\{([A-Za-z0-9-]{1,32})(|\\.[A-Za-z0-9]{1,8})\\}(.*)");

    /** {@code $id$…}, as {@code crypt(3)} returns it. */
    private static final Pattern CRYPT = Pattern.compile("(\\$[a-z0-9-]{1,32}\\$).*");

    private static final Pattern HASH_LIKE =
            Pattern.compile(
                    "!*(\\{[A-Za-z][A-Za-z0-9.-]{2,40}\\}|\\$[a-z0-9-]{1,32}\\$(?=.*\\$))[!-~]{13,}");

    /** Schemes under which Dovecot stores passwords as they are. */
    private static final Set<String> UNHASHED = Set.of("PLAIN", "CLEAR", "CLEARTEXT");

    private HashSchemes() {}

    /**
     * The password if the credential has it in place of a hash, as in {@code {PLAIN}secret};
     * otherwise the credential. Fails with {@code INVALID}.
     */
    public static Credential unwrap(Credential credential) {
        Matcher parts =
                SCHEME.matcher(credential instanceof Credential.Hash(var written) ? written : "");
        if (!parts.matches() || !UNHASHED.contains(parts.group(1).toUpperCase(Locale.ROOT))) {
            return credential;
        }
        try {
            return new Credential.Password(
                    parts.group(2).isEmpty()
                            ? Secret.of(parts.group(3))
                            : Secret.of(decode(parts.group(2), parts.group(3))));
        } catch (IllegalArgumentException _) {
            throw new MailException(MailError.INVALID, "Password hash: broken encoding");
        }
    }

    /**
     * Accepts a hash as the system that made it writes it; {@code *}, as in Unix, for no password.
     * Fails with {@code INVALID} if the scheme is not supported, or if the hash is malformed or
     * costs more than a login may.
     */
    public static PasswordHash accept(String written) {
        if (written.equals("*")) {
            return PasswordHash.NONE;
        }
        try {
            var _ = parse(written);
            return new PasswordHash(written.startsWith("{") ? "$" + written : written);
        } catch (IllegalArgumentException e) {
            throw new MailException(MailError.INVALID, "Password hash: " + e.getMessage());
        }
    }

    /** Parses a stored hash. Fails with {@code CORRUPTION}. */
    public static PasswordVerifier verifier(PasswordHash stored) {
        String hash = stored.phc();
        try {
            return parse(hash.startsWith("${") ? hash.substring(1) : hash);
        } catch (IllegalArgumentException e) {
            throw new MailException(MailError.CORRUPTION, "A stored password hash is damaged");
        }
    }

    private static PasswordVerifier parse(String hash) {
        Matcher parts = SCHEME.matcher(hash);
        if (!parts.matches()) {
            return parseCrypt(hash);
        }
        try {
            return parse(parts.group(1).toUpperCase(Locale.ROOT), parts.group(2), parts.group(3));
        } catch (IllegalArgumentException e) {
            throw named("{" + parts.group(1) + "}", e);
        }
    }

    private static PasswordVerifier parse(String scheme, String encoding, String hash) {
        return switch (scheme) {
            case "ARGON2", "ARGON2I", "ARGON2ID", "BLF-CRYPT" -> parseCrypt(hash);
            case "MD5-CRYPT", "SHA256-CRYPT", "SHA512-CRYPT" -> parseCrypt(hash);
            case "CRYPT" -> CryptHash.isDes(hash) ? CryptHash.des(hash) : parseCrypt(hash);
            case "DES-CRYPT" -> CryptHash.des(hash);
            case "PBKDF2", "PBKDF2-SHA1" -> Pbkdf2Hash.parse(hash, SHA1Digest::new);
            case "PBKDF2-SHA256" -> Pbkdf2Hash.parse(hash, SHA256Digest::new);
            case "PBKDF2-SHA512" -> Pbkdf2Hash.parse(hash, SHA512Digest::new);
            case "SCRAM-SHA-1" -> SaslHash.scram(hash, SHA1Digest::new);
            case "SCRAM-SHA-256" -> SaslHash.scram(hash, SHA256Digest::new);
            case "CRAM-MD5", "HMAC-MD5" -> SaslHash.cramMd5(decode(encoding, hash, 32));
            case "MD5" ->
                    hash.startsWith("$") ? parseCrypt(hash) : plain(MD5Digest::new, encoding, hash);
            case "PLAIN-MD4" -> plain(MD4Digest::new, encoding, hash);
            case "PLAIN-MD5", "LDAP-MD5" -> plain(MD5Digest::new, encoding, hash);
            case "SHA", "SHA1" -> plain(SHA1Digest::new, encoding, hash);
            case "SHA256" -> plain(SHA256Digest::new, encoding, hash);
            case "SHA512" -> plain(SHA512Digest::new, encoding, hash);
            case "SMD5" -> DigestHash.salted(MD5Digest::new, decode(encoding, hash));
            case "SSHA" -> DigestHash.salted(SHA1Digest::new, decode(encoding, hash));
            case "SSHA256" -> DigestHash.salted(SHA256Digest::new, decode(encoding, hash));
            case "SSHA512" -> DigestHash.salted(SHA512Digest::new, decode(encoding, hash));
            default -> throw new IllegalArgumentException("not supported");
        };
    }

    private static PasswordVerifier plain(Supplier<Digest> digests, String encoding, String hash) {
        return DigestHash.plain(digests, decode(encoding, hash, digests.get().getDigestSize()));
    }

    private static PasswordVerifier parseCrypt(String hash) {
        Matcher parts = CRYPT.matcher(hash);
        if (!parts.matches()) {
            throw new IllegalArgumentException("no scheme such as {SSHA512} or $2y$");
        }
        try {
            return switch (parts.group(1)) {
                case "$argon2i$", "$argon2id$" -> Argon2.verifier(PhcString.parse(hash));
                case "$2a$", "$2b$", "$2y$" -> CryptHash.bcrypt(hash);
                case CryptHash.BCRYPT_SHA256 -> CryptHash.bcryptSha256(hash);
                case "$1$" -> CryptHash.md5(hash);
                case "$5$" -> CryptHash.sha256(hash);
                case "$6$" -> CryptHash.sha512(hash);
                case "$y$" -> YescryptHash.parse(hash);
                default -> throw new IllegalArgumentException("not supported");
            };
        } catch (IllegalArgumentException e) {
            throw named(parts.group(1), e);
        }
    }

    /** As in Dovecot, the length shows whether a hash of this size is hexadecimal. */
    private static byte[] decode(String encoding, String hash, int octets) {
        return decode(encoding.isEmpty() && hash.length() == 2 * octets ? ".HEX" : encoding, hash);
    }

    /** Dovecot names the encoding after the scheme; without a name it is Base64. */
    private static byte[] decode(String encoding, String hash) {
        return switch (encoding.toUpperCase(Locale.ROOT)) {
            case "", ".B64", ".BASE64" -> Base64.getDecoder().decode(hash);
            case ".HEX" -> HexFormat.of().parseHex(hash);
            default -> throw new IllegalArgumentException("unknown encoding");
        };
    }

    private static IllegalArgumentException named(String scheme, IllegalArgumentException e) {
        return new IllegalArgumentException(scheme + ": " + e.getMessage(), e);
    }

    /**
     * Whether a text has the form of a hash, also of one that is not supported or is locked by "!".
     */
    public static boolean looksLikeHash(String text) {
        return HASH_LIKE.matcher(text).matches();
    }
}
