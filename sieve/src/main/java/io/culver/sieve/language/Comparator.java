package io.culver.sieve.language;

import io.culver.mime.UnicodeCasemap;
import io.culver.sieve.syntax.SieveLimits;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** How texts are compared. RFC 5228 §2.7.3, RFC 4790 §9 */
enum Comparator {
    OCTET("i;octet") {
        @Override
        String fold(String text) {
            return text;
        }
    },
    ASCII_CASEMAP("i;ascii-casemap") {
        @Override
        String fold(String text) {
            var folded = new StringBuilder(text);
            for (int i = 0; i < text.length(); i++) {
                char c = text.charAt(i);
                if (c >= 'A' && c <= 'Z') {
                    folded.setCharAt(i, (char) (c + ('a' - 'A')));
                }
            }
            return folded.toString();
        }
    },
    /** RFC 5051 */
    UNICODE_CASEMAP("i;unicode-casemap") {
        private static final int STEPS_EACH = 8;

        @Override
        void pay(Run run, String text) {
            run.spend(1L + (long) STEPS_EACH * text.length());
            long length = text.codePoints().mapToLong(c -> UnicodeCasemap.of(c).length()).sum();
            if (length > SieveLimits.DECOMPOSED_CHARS_MAX) {
                throw run.error("a text is too long for i;unicode-casemap");
            }
            run.spend(length);
        }

        @Override
        String fold(String text) {
            var folded = new StringBuilder(text.length());
            text.codePoints().forEach(c -> folded.append(UnicodeCasemap.of(c)));
            return folded.toString();
        }
    },

    /** Compares leading digits. Texts without them are equal, and greater than all numbers. */
    ASCII_NUMERIC("i;ascii-numeric") {
        @Override
        String fold(String text) {
            int start = 0;
            while (start < text.length() && text.charAt(start) == '0') {
                start++;
            }
            int end = start;
            while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
                end++;
            }
            return end == 0 ? "infinite" : text.substring(start, end);
        }

        @Override
        int compare(String left, String right) {
            String a = fold(left);
            String b = fold(right);
            boolean isInfinite = a.equals("infinite") || b.equals("infinite");
            return isInfinite || a.length() == b.length()
                    ? a.compareTo(b)
                    : Integer.compare(a.length(), b.length());
        }
    };

    private final String name;

    Comparator(String name) {
        this.name = name;
    }

    static Optional<Comparator> named(String name) {
        for (Comparator comparator : values()) {
            if (comparator.name.equals(name.toLowerCase(Locale.ROOT))) {
                return Optional.of(comparator);
            }
        }
        return Optional.empty();
    }

    /** Spends the steps for folding a text. */
    void pay(Run run, String text) {
        run.spend(1L + text.length());
    }

    /** Returns the same text for all texts that this comparator treats as equal. */
    abstract String fold(String text);

    /** By code points, which is the order of the octets in UTF-8. */
    int compare(String left, String right) {
        int[] a = fold(left).codePoints().toArray();
        int[] b = fold(right).codePoints().toArray();
        return Arrays.compare(a, b);
    }
}
