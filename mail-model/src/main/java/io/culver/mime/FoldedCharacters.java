package io.culver.mime;

import java.text.Normalizer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What {@link CaseFolding} does with each single character. Computed when first needed. */
final class FoldedCharacters {
    /** The first and last code points of Unicode's property Default_Ignorable_Code_Point. */
    private static final int[] INVISIBLE = {
        0x00AD, 0x00AD, 0x034F, 0x034F, 0x061C, 0x061C, 0x115F, 0x1160, 0x17B4, 0x17B5, 0x180B,
        0x180F, 0x200B, 0x200F, 0x202A, 0x202E, 0x2060, 0x206F, 0x3164, 0x3164, 0xFE00, 0xFE0F,
        0xFEFF, 0xFEFF, 0xFFA0, 0xFFA0, 0xFFF0, 0xFFF8, 0x1BCA0, 0x1BCA3, 0x1D173, 0x1D17A, 0xE0000,
        0xE0FFF
    };

    /**
     * Signs of JIS X 0208 that Windows and other systems map to different code points, and what
     * they are folded to.
     */
    private static final String JIS_SIGNS = "\u301C\u2212\u2016\u2015";

    private static final String JIS_SIGNS_FOLDED = "~-\u2225\u2014";

    /** The conjoining vowels and final consonants of Hangul. */
    private static final int FIRST_VOWEL = 0x1160;

    private static final int LAST_JAMO = 0x11FF;

    /** The only other letter that combines with the one before it, in Kirat Rai. */
    private static final int VOWEL_SIGN_E = 0x16D67;

    /** No later character has a case or a decomposition, or combines. */
    private static final int END = 0x30000;

    private static final Folded SAME = new Folded(null, false);
    private static final Folded DROPPED = new Folded("", true);

    /** Threads may compute an entry twice. All characters that stay as they are share one. */
    private static final @Nullable Folded[] KNOWN = new Folded[END];

    private FoldedCharacters() {}

    /**
     * A folded character.
     *
     * @param text null if the character stays as it is; empty if it is invisible
     * @param isExtending whether it may combine with the character before it
     */
    record Folded(@Nullable String text, boolean isExtending) {
        int length() {
            return text == null ? 1 : text.length();
        }
    }

    static Folded of(int c) {
        if (c >= END) {
            return isInvisible(c) ? DROPPED : SAME;
        }
        Folded known = KNOWN[c];
        if (known == null) {
            known = isInvisible(c) ? DROPPED : Character.isDefined(c) ? compute(c) : SAME;
            KNOWN[c] = known;
        }
        return known;
    }

    private static Folded compute(int c) {
        String written = Character.toString(c);
        // Java's upper case of ß is SS, but it leaves the capital ẞ as it is.
        String upper = normalized(written).toUpperCase(Locale.ROOT).replace("\u1E9E", "SS");
        var lower = new StringBuilder();
        // By character, because String.toLowerCase considers the neighbours of a sigma.
        for (int i = 0; i < upper.length(); i = upper.offsetByCodePoints(i, 1)) {
            lower.appendCodePoint(lowerCase(upper.codePointAt(i)));
        }
        // Upper-casing may have separated letters from their marks.
        String folded = normalized(lower);
        boolean isExtending =
                isExtending(Normalizer.normalize(written, Normalizer.Form.NFKD).codePointAt(0));
        boolean isSame = folded.equals(written);
        return isSame && !isExtending ? SAME : new Folded(isSame ? null : folded, isExtending);
    }

    private static int lowerCase(int c) {
        if (c == '\u2019') {
            return '\'';
        } else if (isHyphen(c)) {
            return '-';
        } else if (isJisSign(c)) {
            return JIS_SIGNS_FOLDED.charAt(JIS_SIGNS.indexOf(c));
        }
        // UTF-8 has no unpaired surrogates.
        boolean isHalf = c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE;
        return isHalf ? '\uFFFD' : Character.toLowerCase(c);
    }

    static String normalized(CharSequence text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC);
    }

    /** The typographic hyphen, and the one that does not break. */
    static boolean isHyphen(int c) {
        return c == '\u2010' || c == '\u2011';
    }

    static boolean isJisSign(int c) {
        return JIS_SIGNS.indexOf(c) >= 0;
    }

    /** Whether a character is not displayed: soft hyphens, joiners, marks of direction and such. */
    static boolean isInvisible(int c) {
        for (int i = 0; i < INVISIBLE.length && c >= INVISIBLE[i]; i += 2) {
            if (c <= INVISIBLE[i + 1]) {
                return true;
            }
        }
        return false;
    }

    /** Whether a decomposed character may combine with the one before it. */
    static boolean isExtending(int c) {
        return switch (Character.getType(c)) {
            case Character.NON_SPACING_MARK,
                    Character.COMBINING_SPACING_MARK,
                    Character.ENCLOSING_MARK ->
                    true;
            default -> (c >= FIRST_VOWEL && c <= LAST_JAMO) || c == VOWEL_SIGN_E;
        };
    }
}
