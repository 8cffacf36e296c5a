package io.culver.mime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * Decodes text as mail programs display it: by its byte order mark, otherwise by the charset that
 * is declared. If that is missing, unknown, US-ASCII or UTF-8, octets above 127 are decoded as
 * UTF-8 where they are valid, otherwise as Windows-1252. {@link CharsetLabels} lists the names. RFC
 * 2046 §4.1.2
 */
public final class Charsets {
    /** Enough for a byte order mark, and to recognize the byte order of UTF-16 without one. */
    private static final int HEAD = 256;

    private Charsets() {}

    /** Whether a charset of this name is known. Case and punctuation are ignored. */
    public static boolean isKnown(String name) {
        return CharsetLabels.find(name).isPresent();
    }

    /** Decodes octets. Never fails: U+FFFD replaces what cannot be decoded. */
    public static String decode(byte[] octets, String charset) {
        TextEncoding named = named(charset);
        if (named.isGuessed() && isAscii(octets)) {
            return new String(octets, StandardCharsets.US_ASCII);
        }
        Text text = Text.of(octets, named);
        try (Reader reader = text.encoding.reader(text.afterMark(octets))) {
            var decoded = new StringBuilder(octets.length);
            char[] block = new char[Math.min(octets.length + 1, HEAD)];
            for (int count = reader.read(block); count >= 0; count = reader.read(block)) {
                decoded.append(block, 0, count);
            }
            return decoded.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e); // an array has no I/O errors
        }
    }

    /** Decodes octets without guessing. Absent if the charset is unknown or they are not valid. */
    public static Optional<String> decodeStrictly(byte[] octets, String charset) {
        return CharsetLabels.find(charset)
                .map(named -> Text.of(octets, named))
                .flatMap(text -> text.encoding.decodeStrictly(text.afterMark(octets)));
    }

    /** Decodes a stream as it is read. */
    public static Reader reader(InputStream octets, String charset) throws IOException {
        byte[] head = octets.readNBytes(HEAD);
        Text text = Text.of(head, named(charset));
        return text.encoding.reader(new SequenceInputStream(text.afterMark(head), octets));
    }

    private static TextEncoding named(String charset) {
        return CharsetLabels.find(charset).orElse(TextEncoding.ASCII);
    }

    private static boolean isAscii(byte[] octets) {
        for (byte octet : octets) {
            if (octet < 0) {
                return false;
            }
        }
        return true;
    }

    /**
     * How a text is really encoded.
     *
     * @param mark the number of octets of its byte order mark
     */
    private record Text(TextEncoding encoding, int mark) {
        static Text of(byte[] head, TextEncoding named) {
            if (begins(head, 0xEF, 0xBB, 0xBF)) {
                return new Text(TextEncoding.UTF_8, 3);
            } else if (begins(head, 0xFF, 0xFE, 0, 0)) {
                return new Text(TextEncoding.of(StandardCharsets.UTF_32LE), 4);
            } else if (begins(head, 0, 0, 0xFE, 0xFF)) {
                return new Text(TextEncoding.of(StandardCharsets.UTF_32BE), 4);
            } else if (begins(head, 0xFF, 0xFE)) {
                return new Text(TextEncoding.of(StandardCharsets.UTF_16LE), 2);
            } else if (begins(head, 0xFE, 0xFF)) {
                return new Text(TextEncoding.of(StandardCharsets.UTF_16BE), 2);
            }
            boolean isUnordered = named.charset().equals(StandardCharsets.UTF_16);
            return new Text(isUnordered ? utf16(head) : named, 0);
        }

        private static boolean begins(byte[] head, int... mark) {
            int at = 0;
            while (at < mark.length && at < head.length && (head[at] & 0xFF) == mark[at]) {
                at++;
            }
            return at == mark.length;
        }

        /**
         * Without a mark, UTF-16 is big-endian by RFC 2781 §4.3 and little-endian by the Encoding
         * Standard, and both occur. The high octets of a text are those that vary less.
         */
        private static TextEncoding utf16(byte[] head) {
            boolean isBigEndian = variety(head, 0) < variety(head, 1);
            return TextEncoding.of(
                    isBigEndian ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE);
        }

        /** The number of different values, other than zero, among every second octet. */
        private static int variety(byte[] head, int first) {
            int[] isSeen = new int[256];
            for (int at = first; at < Math.min(head.length, HEAD); at += 2) {
                isSeen[head[at] & 0xFF] = 1;
            }
            return Arrays.stream(isSeen, 1, isSeen.length).sum();
        }

        InputStream afterMark(byte[] octets) {
            return new ByteArrayInputStream(octets, mark, octets.length - mark);
        }
    }
}
