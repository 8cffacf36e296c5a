package io.culver.search.index;

/**
 * The terms of {@link IndexFields#BODY_PAIRS}: one for each two words of a body with only white
 * space between them. They narrow down phrase searches, whose words alone occur in too many
 * messages.
 *
 * <ul>
 *   <li>Two short words ("in the"), as in most phrases of common words, become a term of both:
 *       "the", two spaces, "in". A message with the term has the phrase, so that its text need not
 *       be read.
 *   <li>Any other pair ("quick brown") becomes a hash of the characters that meet, {@code "ck br"}.
 *       Other pairs may have the same hash; the text decides.
 * </ul>
 *
 * <p>The second word comes first, so that pairs whose second words begin alike are neighbours in
 * the dictionary. Each word has its own space: with it a word is matched whole, without it as the
 * beginning or end of a longer one.
 */
public final class PairTerms {
    /**
     * How many characters of each word are hashed. Of 4,000 messages, 385 have both words of an
     * average phrase, 97 of them also have its hash, and 64 have the phrase. With three characters,
     * 271 would remain: a searched text that begins or ends with only two characters of a word
     * would have no hash.
     */
    public static final int HASHED_CHARS = 2;

    /** With 14 bits, 1 % of the messages without a pair have its hash; with 11 bits 8 %. */
    private static final int HASH_BITS = 14;

    /** An odd number near 2^32 divided by the golden ratio, which spreads similar hashes. */
    private static final int SPREAD = 0x9E3779B1;

    /**
     * The longest short word, in UTF-16 units. To find an average phrase of two words in 20,000
     * messages, the text of 12 % of them is read, and the terms take 206 octets a message. Without
     * short pairs it would be 20 % and 165 octets, with words of five characters 8 % and 229
     * octets.
     */
    private static final int SHORT_WORD = 4;

    private final String folded;
    private final TermList terms;
    private final StringBuilder term = new StringBuilder();

    /** Of the token before; negative if that is no word. */
    private int start = -1;

    private int end;

    /** Adds the terms of a case-folded text to this list, as its tokens are passed to it. */
    PairTerms(String folded, TermList terms) {
        this.folded = folded;
        this.terms = terms;
    }

    void add(TokenCursor second) {
        boolean isWord = second.kind() == Token.Kind.WORD;
        if (isWord && start >= 0) {
            term.setLength(0);
            if (Math.max(end - start, second.end() - second.start()) <= SHORT_WORD) {
                term.append(folded, second.start(), second.end()).append("  ");
                term.append(folded, start, end);
            } else {
                int hash = hashOfEnd(folded, start, end);
                term.append(hashWithBeginning(hash, folded, second.start(), second.end()));
            }
            terms.add(term, 0, term.length());
        }
        start = isWord ? second.start() : -1;
        end = second.end();
    }

    /** Whether two adjacent tokens are both words, and thus have white space between them. */
    public static boolean arePair(Token first, Token second) {
        return first.kind() == Token.Kind.WORD && second.kind() == Token.Kind.WORD;
    }

    public static boolean areShort(Token first, Token second) {
        return Math.max(first.text().length(), second.text().length()) <= SHORT_WORD;
    }

    /**
     * The beginning of a short pair's term.
     *
     * @param isWhole false if {@code second} may be the beginning of a longer word
     */
    public static String shortPairPrefix(Token second, boolean isWhole) {
        return isWhole ? second.text() + ' ' : second.text();
    }

    /**
     * The end of a short pair's term.
     *
     * @param isWhole false if {@code first} may be the end of a longer word
     */
    public static String shortPairSuffix(Token first, boolean isWhole) {
        return isWhole ? ' ' + first.text() : first.text();
    }

    /** The term of a pair that is not short. */
    public static String hash(Token first, Token second) {
        int hash = hashOfEnd(first.text(), 0, first.text().length());
        return String.valueOf(hashWithBeginning(hash, second.text(), 0, second.text().length()));
    }

    /** The hash of the last characters of the first word. */
    private static int hashOfEnd(String text, int start, int end) {
        int from = end;
        for (int i = 0; i < HASHED_CHARS && from > start; i++) {
            from -= Character.charCount(text.codePointBefore(from));
        }
        return hash(0, text, from, end);
    }

    /** Continues the hash with a space and the first characters of the second word. */
    private static char hashWithBeginning(int before, String text, int start, int end) {
        int to = start;
        for (int i = 0; i < HASHED_CHARS && to < end; i++) {
            to += Character.charCount(text.codePointAt(to));
        }
        int hash = hash(hash(before, " ", 0, 1), text, start, to);
        return (char) ((hash * SPREAD) >>> (Integer.SIZE - HASH_BITS));
    }

    /** Continues {@link String#hashCode} with a part of a text, without copying it. */
    private static int hash(int before, String text, int start, int end) {
        int hash = before;
        for (int i = start; i < end; i++) {
            hash = 31 * hash + text.charAt(i);
        }
        return hash;
    }
}
