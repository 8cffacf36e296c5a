package io.culver.mime;

import java.text.Normalizer;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Makes spellings equal that the readers of a script take for the same. The second step of {@link
 * CaseFolding}, for a text that is in lower case and NFKC. Marks that tell words apart stay.
 * docs/reference/search.md has the table.
 */
public final class Spellings {
    private static final int DROPPED = -1;

    /** No character before it changes. */
    private static final int FIRST_CHANGED = 0x0219;

    /** Letters, and what each is folded to. Escaped, as many look alike. */
    private static final Map<String, Character> EXCHANGED =
            Map.of(
                    "\u0219", '\u015F', // Romanian s, with a comma or a cedilla
                    "\u021B", '\u0163', // the same for t
                    "\u02BC\u05F3", '\'', // the Ukrainian apostrophe, Hebrew geresh
                    "\u05F4", '"', // gershayim
                    "\u05BE", '-', // maqaf
                    "\u0451", '\u0435', // Russian yo
                    "\u0622\u0623\u0625\u0671", '\u0627', // alef with madda, hamza or wasla
                    "\u0649\u06CC", '\u064A', // alef maksura, Persian yeh
                    "\u06A9", '\u0643', // Persian kaf
                    "\u0629\u06C0\u06C1\u06C2\u06C3", '\u0647'); // teh marbuta, other forms of heh

    /**
     * The first and last code points of optional signs: Hebrew points, and Arabic vowels, tatweel
     * and signs for reciting.
     */
    private static final int[] OPTIONAL = {
        0x0591, 0x05C7, 0x0610, 0x061A, 0x0640, 0x0640, 0x064B, 0x065F, 0x0670, 0x0670, 0x06D6,
        0x06ED
    };

    private static final int KHANDA_TA = 0x09CE;

    /** What {@link #plain} returns for each character up to the end of Greek Extended. */
    private static final int[] PLAIN = IntStream.range(0, 0x2000).map(Spellings::compute).toArray();

    private Spellings() {}

    /** Returns the same object if nothing changes. */
    public static String fold(String text) {
        if (!mayChange(text)) {
            return text;
        }
        StringBuilder folded = FoldedLine.builderFor(text.length());
        int last = 0; // the last character that is kept, and no space
        boolean hasSpace = false;
        for (int at = 0; at < text.length(); ) {
            int written = text.codePointAt(at);
            at += Character.charCount(written);
            int c = !hasSpace && isOptionalAfter(last, written) ? DROPPED : plain(written);
            if (c == ' ') {
                hasSpace = true;
            } else if (c != DROPPED) {
                if (hasSpace ? !ignoresSpace(last, c) : impliesSpace(last, c)) {
                    folded.append(' ');
                }
                hasSpace = false;
                last = c;
                if (c == KHANDA_TA) {
                    folded.append("\u09A4\u09CD"); // as it was typed before Unicode had the letter
                } else {
                    folded.appendCodePoint(c);
                }
            }
        }
        String result = folded.append(hasSpace ? " " : "").toString();
        return result.equals(text) ? text : result;
    }

    /** False if {@link #fold} changes none of these characters, whatever stands around them. */
    public static boolean mayChange(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) >= FIRST_CHANGED && mayChange(text.codePointAt(at))) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayChange(int c) {
        return plain(c) != c || isUnspaced(c) || isAccent(c) || c == KHANDA_TA;
    }

    /**
     * A space at an end of a searched text may stand for one that the searched message has lost.
     */
    static String withoutLostSpaces(String wanted) {
        if (wanted.length() < 2) {
            return wanted;
        }
        int end = wanted.length();
        int from = wanted.charAt(0) == ' ' && isUnspaced(wanted.codePointAt(1)) ? 1 : 0;
        boolean endsInBreak =
                wanted.charAt(end - 1) == ' ' && isUnspaced(wanted.codePointBefore(end - 1));
        return wanted.substring(from, endsInBreak ? end - 1 : end);
    }

    /** Whether white space between these folded characters counts as nothing. */
    public static boolean ignoresSpace(int before, int after) {
        return isUnspaced(before) && isUnspaced(after);
    }

    /**
     * Whether a space is added between these folded characters, so that a line break there makes no
     * difference. NFKC has turned the full-width signs at which Chinese lines break into those of
     * ASCII, and dropping the space beside them would change what English searches find.
     */
    public static boolean impliesSpace(int before, int after) {
        return (isUnspaced(after) && ",;!?)".indexOf(before) >= 0)
                || (isUnspaced(before) && after == '(');
    }

    private static int plain(int c) {
        if (c < PLAIN.length) {
            return PLAIN[c];
        }
        return Character.isDigit(c) ? '0' + Character.digit(c, 10) : c;
    }

    private static int compute(int c) {
        for (Map.Entry<String, Character> it : EXCHANGED.entrySet()) {
            if (it.getKey().indexOf(c) >= 0) {
                return it.getValue();
            }
        }
        for (int i = 0; i < OPTIONAL.length; i += 2) {
            if (c >= OPTIONAL[i]
                    && c <= OPTIONAL[i + 1]
                    && (c == 0x0640 || Character.getType(c) == Character.NON_SPACING_MARK)) {
                return DROPPED;
            }
        }
        if (Character.isDigit(c)) {
            return '0' + Character.digit(c, 10);
        }
        // Capitals are written without accents.
        return isGreek(c) && Character.isLetter(c)
                ? Normalizer.normalize(Character.toString(c), Normalizer.Form.NFD).codePointAt(0)
                : c;
    }

    /** Greek accents that no single character has, and the Cyrillic mark of stress. */
    private static boolean isOptionalAfter(int last, int c) {
        return isAccent(c) && (isGreek(last) || (c == 0x0301 && last >= 0x0400 && last <= 0x04FF));
    }

    private static boolean isAccent(int c) {
        return c >= 0x0300 && c <= 0x036F;
    }

    private static boolean isGreek(int c) {
        return (c >= 0x0386 && c <= 0x03FF) || (c >= 0x1F00 && c <= 0x1FFF);
    }

    /** Whether a character's script has no spaces between words; by Unicode blocks. */
    public static boolean isUnspaced(int c) {
        return c >= 0x0E00
                && (c <= 0x109F // Thai, Lao, Tibetan, Burmese
                        || (c >= 0x1780 && c <= 0x17FF) // Khmer
                        || (c >= 0x2E80 && c <= 0xA4CF) // Chinese, Japanese, Yi
                        || (c >= 0xF900 && c <= 0xFAFF)
                        || (c >= 0x20000 && c <= 0x3FFFF));
    }
}
