package io.culver.sieve.language;

import io.culver.sieve.syntax.SieveException;
import io.culver.sieve.syntax.SieveLimits;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates an extended regular expression of POSIX to the syntax of RE2, and measures it. What
 * POSIX leaves open is as in the GNU C library, which Pigeonhole uses. POSIX.1-2017, Base
 * Definitions, 9.4
 */
final class PosixPattern {
    /** Groups that set match values, as in Pigeonhole. Each makes searches slower. */
    private static final int GROUPS_MAX = 31;

    private static final String REPEATERS = "*+?{";
    private static final Pattern INTERVAL = Pattern.compile("([0-9]{0,9}+)(,([0-9]{0,9}+))?}");
    private static final Pattern NAMED = Pattern.compile("\\[([:=.])(.{1,6}?)\\1]", Pattern.DOTALL);
    private static final Set<String> CLASSES =
            Set.of(
                    "alnum", "alpha", "blank", "cntrl", "digit", "graph", "lower", "print", "punct",
                    "space", "upper", "xdigit");

    private final String text;
    private final boolean ignoresCase;
    private final Function<String, SieveException> error;
    private final StringBuilder translated = new StringBuilder();
    private final StringBuilder literals = new StringBuilder();
    private long size = 1;
    private int groups;
    private int at;

    private PosixPattern(String text, boolean ignoresCase, Function<String, SieveException> error) {
        this.text = text;
        this.ignoresCase = ignoresCase;
        this.error = error;
    }

    /**
     * @param ignoresCase whether the searched texts will have no capitals of ASCII
     * @param error makes what is thrown if the expression is malformed or too large
     */
    static PosixPattern parse(
            String text, boolean ignoresCase, Function<String, SieveException> error) {
        var pattern = new PosixPattern(text, ignoresCase, error);
        pattern.alternatives(0);
        return pattern;
    }

    String translated() {
        return translated.toString();
    }

    /** The number of its elements, if each counted repetition is written out. */
    int size() {
        return (int) size;
    }

    /** Those of the elements that are plain characters outside of counted repetitions. */
    String literals() {
        return literals.toString();
    }

    private void alternatives(int depth) {
        if (depth > SieveLimits.DEPTH_MAX) {
            throw refusal("has more than " + SieveLimits.DEPTH_MAX + " levels of parentheses");
        }
        while (at < text.length() && !(depth > 0 && text.charAt(at) == ')')) {
            if (take('|')) {
                add("|", 1);
            } else {
                piece(depth);
            }
        }
    }

    /** An atom, and what repeats it. */
    private void piece(int depth) {
        int start = translated.length();
        int literalsBefore = literals.length();
        long sizeBefore = size;
        boolean isRepeatable = atom(depth);
        for (int count = 0; isRepeatable && isNext(REPEATERS); count++) {
            if (count > SieveLimits.DEPTH_MAX) {
                throw refusal("has more than " + SieveLimits.DEPTH_MAX + " repetitions in a row");
            }
            if (count > 0) { // RE2 has other meanings for two in a row
                translated.insert(start, "(?:").append(')');
            }
            if (take('{')) {
                literals.setLength(literalsBefore);
                interval(size - sizeBefore);
            } else {
                add(Character.toString(next()), 1);
            }
        }
    }

    /** What follows an opening brace. */
    private void interval(long repeatedSize) {
        Matcher counts = INTERVAL.matcher(text).region(at, text.length());
        if (!counts.lookingAt() || counts.group().equals("}")) {
            throw refusal("has braces without a count such as {2} or {2,5}");
        }
        at = counts.end();
        int least = Integer.parseInt("0" + counts.group(1));
        boolean isOpen = ",".equals(counts.group(2));
        int most = counts.group(2) == null || isOpen ? least : Integer.parseInt(counts.group(3));
        if (least > most || most > SieveLimits.REGEX_COUNT_MAX) {
            throw refusal("needs counts that ascend, up to " + SieveLimits.REGEX_COUNT_MAX);
        }
        add(
                "{" + least + "," + (isOpen ? "" : most) + "}",
                repeatedSize * Math.max(most - 1, 0) + most - least + 1);
    }

    /** Returns false for an anchor, which cannot be repeated. */
    private boolean atom(int depth) {
        if (isNext(REPEATERS)) {
            throw refusal("has nothing that " + text.charAt(at) + " could repeat");
        }
        int c = next();
        switch (c) {
            case '^', '$' -> {
                add(Character.toString(c), 1);
                return false;
            }
            case '\\' -> {
                return escaped();
            }
            case '(' -> group(depth);
            case '[' -> bracket();
            case '.' -> add(".", 1);
            default -> literal(c);
        }
        return true;
    }

    private void group(int depth) {
        add(++groups <= GROUPS_MAX ? "(" : "(?:", 2);
        alternatives(depth + 1);
        if (!take(')')) {
            throw refusal("lacks a closing parenthesis");
        }
        add(")", 1);
    }

    /** As {@link #atom}, after a backslash. RE2 knows word boundaries only without a direction. */
    private boolean escaped() {
        if (at == text.length()) {
            throw refusal("ends with a backslash");
        }
        if (isNext("123456789")) {
            throw refusal("has a back reference, which is not supported");
        }
        int c = next();
        switch (c) {
            case 'b', '<', '>' -> add("\\b", 1);
            case 'B' -> add("\\B", 1);
            case '`' -> add("^", 1);
            case '\'' -> add("$", 1);
            case 'd' -> add("[0-9]", 1);
            case 'D' -> add("[^0-9]", 1);
            case 'w' -> add("\\w", 1);
            case 'W' -> add("\\W", 1);
            case 's' -> add("[[:space:]]", 1);
            case 'S' -> add("[^[:space:]]", 1);
            default -> literal(c);
        }
        return "b<>B`'".indexOf(c) < 0;
    }

    private void literal(int c) {
        int folded = ignoresCase && c >= 'A' && c <= 'Z' ? small(c) : c;
        literals.append(Character.toChars(folded)[0]);
        add(quoted(folded), 1);
    }

    /** What follows an opening bracket. A backslash is a plain character here. */
    private void bracket() {
        var set = new StringBuilder(take('^') ? "[^" : "[");
        int start = at;
        do {
            member(set);
        } while (!take(']'));
        add(set + "]", 1 + (at - start) / 16);
    }

    private void member(StringBuilder set) {
        if (text.startsWith("[:", at)) {
            String name = named();
            if (!CLASSES.contains(name)) {
                throw refusal("has the unknown class [:" + name + ":]");
            }
            set.append(ignoresCase && name.equals("upper") ? "[:lower:]" : "[:" + name + ":]");
            return;
        }
        int first = element();
        int last = !text.startsWith("-]", at) && take('-') ? element() : first;
        if (ignoresCase && first >= 'a' && first <= 'z' && last < 'a') {
            first = Character.toUpperCase(first); // [a-Z] is [A-Z]
        }
        if (first > last) {
            throw refusal("has a range that descends");
        }
        set.append(quoted(first)).append('-').append(quoted(last));
        if (ignoresCase && first <= 'Z' && last >= 'A') {
            set.append(quoted(small(Math.max(first, 'A'))))
                    .append('-')
                    .append(quoted(small(Math.min(last, 'Z'))));
        }
    }

    /** A character in brackets, which may be written as {@code [.c.]} or {@code [=c=]}. */
    private int element() {
        if (at == text.length()) {
            throw refusal("lacks a closing bracket");
        }
        if (!text.startsWith("[.", at) && !text.startsWith("[=", at)) {
            return next();
        }
        String name = named();
        if (name.codePointCount(0, name.length()) > 1) {
            throw refusal("has the unknown collating element " + name);
        }
        return name.codePointAt(0);
    }

    private String named() {
        Matcher named = NAMED.matcher(text).region(at, text.length());
        if (!named.lookingAt()) {
            throw refusal("has a malformed class in brackets");
        }
        at = named.end();
        return named.group(2);
    }

    private static int small(int capital) {
        return capital + ('a' - 'A');
    }

    private static String quoted(int c) {
        return "\\x{" + Integer.toHexString(c) + "}";
    }

    private void add(String written, long elements) {
        translated.append(written);
        size += elements;
        if (size > SieveLimits.REGEX_SIZE_MAX
                || size - literals.length() > SieveLimits.REGEX_OPERATORS_MAX) {
            throw refusal("is too large");
        }
    }

    private boolean isNext(String characters) {
        return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
    }

    private boolean take(char c) {
        boolean isNext = at < text.length() && text.charAt(at) == c;
        at += isNext ? 1 : 0;
        return isNext;
    }

    private int next() {
        int c = text.codePointAt(at);
        at += Character.charCount(c);
        return c;
    }

    private SieveException refusal(String fault) {
        return error.apply("the regular expression " + fault + ": \"" + text + "\"");
    }
}
