package io.culver.accounts.password;

import java.security.MessageDigest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Hashes such as {@code $y$j9T$salt$…}, which {@code /etc/shadow} has. See {@code crypt(5)}. */
final class YescryptHash {
    private static final String DIGITS =
            "./0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    /** The flavour {@code j}; the logarithm of the blocks, their size, and maybe a time. */
    private static final Pattern FORM =
            Pattern.compile(
                    "\\$y\\$j([/0-9A-Za-j])([./0-9A-Za-j])(?:/([./0-9A-Za-j]))?"
                            + "\\$([./0-9A-Za-z]{0,86})\\$([./0-9A-Za-z]{43})");

    /** As for Argon2. Linux systems take 16 MiB by default. */
    private static final int MEBIBYTES_MAX = 64;

    /** Bounds the time of a login to about a second of a core. */
    private static final int TIME_MAX = 4;

    private YescryptHash() {}

    static PasswordVerifier parse(String hash) {
        Matcher parts = FORM.matcher(hash);
        if (!parts.matches()) {
            throw new IllegalArgumentException("broken salt or hash, or unusual parameters");
        }
        long blocks = 1L << parameter(parts.group(1));
        int blockSize = parameter(parts.group(2));
        int time = parts.group(3) == null ? 0 : parameter(parts.group(3));
        if (128L * blockSize * blocks > MEBIBYTES_MAX << 20 || time > TIME_MAX) {
            throw new IllegalArgumentException(
                    "takes more than " + MEBIBYTES_MAX + " MiB, or too much time");
        }
        var cost = new Yescrypt.Cost((int) blocks, blockSize, time);
        byte[] salt = decode(parts.group(4));
        byte[] expected = decode(parts.group(5));
        return password ->
                MessageDigest.isEqual(expected, Yescrypt.derive(password.reveal(), salt, cost));
    }

    private static int parameter(String digit) {
        return DIGITS.indexOf(digit) + 1;
    }

    /** Six bits for each digit, the lowest first. */
    private static byte[] decode(String text) {
        byte[] octets = new byte[6 * text.length() / Byte.SIZE];
        for (int bit = 0; bit < Byte.SIZE * octets.length; bit++) {
            int value = (DIGITS.indexOf(text.charAt(bit / 6)) >> (bit % 6)) & 1;
            octets[bit / Byte.SIZE] |= (byte) (value << (bit % Byte.SIZE));
        }
        return octets;
    }
}
