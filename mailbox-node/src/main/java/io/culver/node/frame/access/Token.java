package io.culver.node.frame.access;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bearer token, such as {@code culver_a.YWRh.…}. It names the row that has its hash, so a check
 * is one read. RFC 6750 §2.1
 *
 * @param holder the administrator's name, or the section and name of a login to the console
 * @param secret 256 random bits
 */
record Token(boolean isOfConsole, String holder, String secret) {
    private static final Pattern FORM =
            Pattern.compile("culver_([ac])\\.([\\w-]{1,2000})\\.([\\w-]{43})");

    static Token random(boolean isOfConsole, String holder, RandomGenerator random) {
        byte[] secret = new byte[32];
        random.nextBytes(secret);
        return new Token(isOfConsole, holder, encode(secret));
    }

    /** Fails with {@code AUTHENTICATION_FAILED}. */
    static Token parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches() || parts.group(2).length() % 4 == 1) {
            throw wrong();
        }
        byte[] holder = Base64.getUrlDecoder().decode(parts.group(2));
        return new Token(
                parts.group(1).equals("c"),
                new String(holder, StandardCharsets.UTF_8),
                parts.group(3));
    }

    static MailException wrong() {
        return refusal("the token is wrong, or has been revoked");
    }

    static MailException refusal(String text) {
        return new MailException(MailError.AUTHENTICATION_FAILED, text);
    }

    Secret text() {
        return Secret.of(
                "culver_%s.%s.%s"
                        .formatted(
                                isOfConsole ? "c" : "a",
                                encode(holder.getBytes(StandardCharsets.UTF_8)),
                                secret));
    }

    /** What is stored of it. */
    String hash() {
        return encode(Sha256.create().digest(text().reveal()));
    }

    boolean has(String hash) {
        return Secret.of(hash()).equals(Secret.of(hash));
    }

    private static String encode(byte[] octets) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(octets);
    }

    @Override
    public String toString() {
        return "token of " + holder;
    }
}
