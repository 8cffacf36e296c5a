package io.culver.mime;

import io.culver.model.Address;
import io.culver.model.RawText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Decodes the encoded words of a header value. The octets of adjacent words are joined before
 * decoding, because a character may be split between them. A word with an unknown charset stays as
 * it is. Linear time. RFC 2047 §6
 */
public final class EncodedWords {
    /** The longest registered charset name. */
    private static final int CHARSET_MAX = 45;

    /** Stands for the octet 0 of a word that cannot be decoded; the other octets follow. */
    static final char KEPT = Character.MIN_LOW_SURROGATE;

    private final String value;
    private final StringBuilder text = new StringBuilder();

    /** The octets of the last words, which may continue in the next one, and their charset. */
    private final OctetBuffer pending = new OctetBuffer(MimeLimits.FIELD_OCTETS_MAX);

    private String pendingCharset = "";

    /** Whether the octets of a word that cannot be decoded are kept. */
    private final boolean isStrict;

    /** The offset up to which the value is in {@code text} or {@code pending}. */
    private int done;

    private EncodedWords(RawText value, boolean isStrict) {
        this.value = value.octets();
        this.isStrict = isStrict;
    }

    /**
     * Decodes a value. Octets outside encoded words are decoded as UTF-8 or, where they are not
     * valid UTF-8, as Windows-1252. Never fails.
     */
    public static String decode(RawText value) {
        return decode(value, false);
    }

    /**
     * Decodes a value to be sorted. If a word has an unknown charset, or octets that are not valid
     * in its charset, its octets are kept: each as an unpaired surrogate, U+DC00 to U+DCFF. {@link
     * UnicodeCasemap#key} orders such texts. RFC 5255 §4.6
     */
    public static String decodeToSort(RawText value) {
        return decode(value, true);
    }

    private static String decode(RawText value, boolean isStrict) {
        return isPlain(value.octets())
                ? value.octets()
                : new EncodedWords(value, isStrict).decode();
    }

    /** Whether it is ASCII without encoded words, as most values are. */
    private static boolean isPlain(String octets) {
        for (int i = 0; i < octets.length(); i++) {
            if (octets.charAt(i) >= 0x80) {
                return false;
            }
        }
        return !octets.contains("=?");
    }

    private String decode() {
        int at = value.indexOf("=?");
        while (at >= 0) {
            int question = charsetEnd(at + 2);
            boolean word = question >= 0 && isEncoding(question + 1);
            int end = word ? value.indexOf("?=", question + 3) : at + 1;
            if (end < 0) {
                break; // no later word ends either
            }
            if (word) {
                take(at, question, end);
                end += 2;
            }
            at = value.indexOf("=?", end);
        }
        plain(value.length());
        return text.toString();
    }

    /** {@code encoded-word = "=?" charset "?" encoding "?" encoded-text "?="} RFC 2047 §2 */
    private void take(int start, int question, int end) {
        String charset = value.substring(start + 2, question);
        int language = charset.indexOf('*'); // RFC 2231 §5
        charset = language < 0 ? charset : charset.substring(0, language);
        if (!isStrict && !Charsets.isKnown(charset)) {
            return;
        }
        boolean adjacent = pending.length() > 0 && isBlank(done, start);
        if (!adjacent) {
            plain(start);
        } else if (!charset.equalsIgnoreCase(pendingCharset) || isUtf7(charset)) {
            flush();
        }
        pendingCharset = charset;
        String encoded = value.substring(question + 3, end);
        boolean base64 = Character.toLowerCase(value.charAt(question + 1)) == 'b';
        byte[] octets = base64 ? base64(encoded) : q(encoded);
        pending.append(octets, 0, octets.length);
        done = end + 2;
    }

    /** The end of a word also ends its base64, which would continue if words were joined. */
    private static boolean isUtf7(String charset) {
        return CharsetLabels.find(charset).equals(Optional.of(TextEncoding.UTF_7));
    }

    private void plain(int end) {
        flush();
        byte[] octets = value.substring(done, end).getBytes(StandardCharsets.ISO_8859_1);
        text.append(Charsets.decode(octets, ""));
        done = end;
    }

    private void flush() {
        if (pending.length() == 0) {
            return;
        }
        byte[] octets = pending.toArray();
        text.append(
                isStrict
                        ? Charsets.decodeStrictly(octets, pendingCharset)
                                .orElseGet(() -> kept(octets))
                        : Charsets.decode(octets, pendingCharset));
        pending.truncate(0);
    }

    private static String kept(byte[] octets) {
        char[] kept = new char[octets.length];
        for (int i = 0; i < kept.length; i++) {
            kept[i] = (char) (KEPT + Byte.toUnsignedInt(octets[i]));
        }
        return new String(kept);
    }

    private int charsetEnd(int from) {
        int at = from;
        while (at < value.length() && at - from <= CHARSET_MAX && isCharset(value.charAt(at))) {
            at++;
        }
        return at > from && at < value.length() && value.charAt(at) == '?' ? at : -1;
    }

    private boolean isEncoding(int at) {
        return at + 1 < value.length()
                && "bBqQ".indexOf(value.charAt(at)) >= 0
                && value.charAt(at + 1) == '?';
    }

    private boolean isBlank(int from, int to) {
        return value.substring(from, to).isBlank();
    }

    private static boolean isCharset(char c) {
        return c > ' ' && c < 0x7F && c != '?' && c != '=';
    }

    private static byte[] base64(String encoded) {
        var octets = new ByteArrayInputStream(encoded.getBytes(StandardCharsets.ISO_8859_1));
        try (var decoded = TransferEncoding.BASE64.decode(octets)) {
            return decoded.readNBytes(encoded.length());
        } catch (IOException e) {
            throw new UncheckedIOException(e); // an array has no I/O errors
        }
    }

    /** The "Q" encoding: like quoted-printable, with {@code _} for space. RFC 2047 §4.2 */
    private static byte[] q(String encoded) {
        var octets = new OctetBuffer(encoded.length());
        PercentCode.decode(encoded.replace('_', ' '), '=', octets);
        return octets.toArray();
    }

    /** An address as people read it, such as {@code Ada <ada@example.org>}. */
    public static String readable(Address address) {
        return switch (address) {
            case Address.Group group -> decode(group.name());
            case Address.Mailbox it -> {
                String mailbox =
                        it.local().map(EncodedWords::decode).orElse("")
                                + it.domain().map(domain -> "@" + decode(domain)).orElse("");
                yield it.name().map(name -> decode(name) + " <" + mailbox + ">").orElse(mailbox);
            }
        };
    }
}
