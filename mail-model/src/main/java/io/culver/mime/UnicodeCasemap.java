package io.culver.mime;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The collation i;unicode-casemap. RFC 5051 */
public final class UnicodeCasemap {
    private static final int FIRST_HANGUL = 0xAC00;
    private static final int LAST_HANGUL = 0xD7A3;

    /** An i with a dot, or what {@link #indexedPart} puts in place of an invisible character. */
    private static final Pattern BREAK = Pattern.compile("[iI\u0131]\u0307|\u00AD");

    /** An octet that is greater than those of UTF-8. */
    private static final int AFTER_UTF_8 = 0xFF;

    /** The prepared characters, as most are needed often. Threads may compute one twice. */
    private static final @Nullable String[] CACHE =
            new String[Character.MIN_SUPPLEMENTARY_CODE_POINT];

    private UnicodeCasemap() {}

    /**
     * Returns the sort key of a text. Texts compare as their keys do, as unsigned octets. Texts
     * with octets that {@link EncodedWords#decodeToSort} could not decode follow all others, and
     * compare by the octets of the whole text. RFC 5051 §2, RFC 5255 §4.6
     */
    public static byte[] key(String text) {
        if (text.codePoints().anyMatch(UnicodeCasemap::isOctet)) {
            return octets(text);
        }
        return prepared(text).getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Prepares a text for searches by substring. Lines may be wrapped anywhere, so each sequence of
     * white space becomes one space. Invisible characters are dropped.
     */
    public static String fold(String text) {
        var line = new FoldedLine(text.length());
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            if (!FoldedCharacters.isInvisible(point)) {
                line.replace(point, cached(point));
            }
            i += Character.charCount(point);
        }
        return line.toString();
    }

    private static String prepared(String text) {
        var prepared = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            prepared.append(cached(point));
            i += Character.charCount(point);
        }
        return prepared.toString();
    }

    /** The form in which one character is compared: in title case, and decomposed. RFC 5051 §2 */
    public static String of(int point) {
        return cached(point);
    }

    private static String cached(int point) {
        if (point >= CACHE.length) {
            return prepared(point);
        }
        String known = CACHE[point];
        if (known == null) {
            known = prepared(point);
            CACHE[point] = known;
        }
        return known;
    }

    /**
     * A part of a searched text. Each text that contains the whole by this collation contains the
     * part by {@link CaseFolding}, which keeps letters and their accents together and has two forms
     * of an i with a dot. So the part has no such i, does not begin with an accent, and does not
     * end with a letter that may have another accent in the text. It has no invisible character
     * either, which the indexes of earlier versions contain.
     */
    public static String indexedPart(String searched) {
        if (searched.chars().allMatch(c -> c < 0x80) && LinkTokens.forms(searched).size() > 1) {
            return searched; // a token is found only with its last letter
        }

        var decomposed = new StringBuilder();
        // By character: sorting a long sequence of marks takes quadratic time.
        searched.codePoints()
                .map(point -> FoldedCharacters.isInvisible(point) ? '\u00AD' : point)
                .mapToObj(Character::toString)
                .forEach(it -> decomposed.append(Normalizer.normalize(it, Normalizer.Form.NFKD)));
        return BREAK.splitAsStream(decomposed)
                .map(UnicodeCasemap::withoutOpenEnds)
                .filter(it -> !CaseFolding.fold(it).isBlank()) // the index lacks some spaces
                .max(Comparator.comparingInt(String::length))
                .orElse("");
    }

    private static String withoutOpenEnds(String text) {
        int start = 0;
        while (start < text.length() && FoldedCharacters.isExtending(text.codePointAt(start))) {
            start += Character.charCount(text.codePointAt(start));
        }
        int end = text.length();
        while (end > start && FoldedCharacters.isExtending(text.codePointBefore(end))) {
            end -= Character.charCount(text.codePointBefore(end));
        }
        if (end > start && isExtensible(text.codePointBefore(end))) {
            end -= Character.charCount(text.codePointBefore(end));
        }
        return text.substring(start, end);
    }

    /** Whether a character may combine with the next one. */
    private static boolean isExtensible(int point) {
        return point < 0x80
                ? Character.isLetter(point) || "<=>".indexOf(point) >= 0
                : !Character.isIdeographic(point);
    }

    private static boolean isOctet(int point) {
        return point >= EncodedWords.KEPT && point <= EncodedWords.KEPT + 0xFF;
    }

    private static byte[] octets(String text) {
        var octets = new ByteArrayOutputStream();
        octets.write(AFTER_UTF_8);
        text.codePoints()
                .forEach(point -> {
                    if (isOctet(point)) {
                        octets.write(point - EncodedWords.KEPT);
                    } else {
                        octets.writeBytes(
                                Character.toString(point).getBytes(StandardCharsets.UTF_8));
                    }
                });
        return octets.toByteArray();
    }

    private static String prepared(int point) {
        String title = Character.toString(Character.toTitleCase(point));
        // By character, so that marks of adjacent characters are not reordered. Hangul has no
        // decompositions in UnicodeData.txt.
        return point >= FIRST_HANGUL && point <= LAST_HANGUL
                ? title
                : Normalizer.normalize(title, Normalizer.Form.NFKD);
    }
}
