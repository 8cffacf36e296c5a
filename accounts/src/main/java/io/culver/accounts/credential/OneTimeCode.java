package io.culver.accounts.credential;

import io.culver.model.LoginName;
import io.culver.model.Octets;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.OptionalLong;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.commons.codec.binary.Base32;

/** One-time codes that change every 30 seconds: TOTP with SHA-1 and six digits. RFC 6238 */
public final class OneTimeCode {
    public static final int DIGITS = 6;

    /** Octets of a seed: as many as the hash has. RFC 4226 §4 */
    public static final int SEED_OCTETS = 20;

    private static final Duration STEP = Duration.ofSeconds(30);

    /** Steps before and after the current one whose codes are accepted. RFC 6238 §5.2, §6 */
    private static final int TOLERANCE = 1;

    private OneTimeCode() {}

    /** What authenticator apps read, often as a QR code, to make the codes of an account. */
    public static URI uri(LoginName login, Octets seed) {
        String name = login.value();
        String issuer = name.contains("@") ? name.substring(name.lastIndexOf('@') + 1) : "Culver";
        String secret = formatSeed(seed);
        return URI.create(
                "otpauth://totp/%s:%s?secret=%s&issuer=%s"
                        .formatted(escaped(issuer), escaped(name), secret, escaped(issuer)));
    }

    /** A seed in Base32. RFC 4648 §6 */
    public static String formatSeed(Octets seed) {
        return new Base32().encodeAsString(seed.toArray()).replace("=", "");
    }

    /**
     * Reads what {@link #formatSeed} has written.
     *
     * @throws IllegalArgumentException if the text is no seed of {@link #SEED_OCTETS}
     */
    public static Octets parseSeed(String text) {
        Octets seed = Octets.wrap(new Base32().decode(text));
        if (seed.size() != SEED_OCTETS || !formatSeed(seed).equals(text)) {
            throw new IllegalArgumentException("not a seed of 32 capital letters and digits");
        }
        return seed;
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** The time step whose code this is; empty if the code is not accepted now. */
    public static OptionalLong step(Octets seed, String code, Instant now) {
        long current = now.getEpochSecond() / STEP.toSeconds();
        for (long step = current - TOLERANCE; step <= current + TOLERANCE; step++) {
            if (at(seed, step).equals(code)) {
                return OptionalLong.of(step);
            }
        }
        return OptionalLong.empty();
    }

    /** The code of a time. */
    public static String at(Octets seed, Instant time) {
        return at(seed, time.getEpochSecond() / STEP.toSeconds());
    }

    /** RFC 4226 §5.3 */
    private static String at(Octets seed, long step) {
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(seed.toArray(), "HmacSHA1"));
            byte[] hash = mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
            int offset = hash[hash.length - 1] & 0xF;
            int number = ByteBuffer.wrap(hash).getInt(offset) & Integer.MAX_VALUE;
            return String.format(Locale.ROOT, "%0" + DIGITS + "d", number % 1_000_000);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HMAC-SHA-1", e);
        }
    }
}
