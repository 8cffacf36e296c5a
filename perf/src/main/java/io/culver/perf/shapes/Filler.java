package io.culver.perf.shapes;

import java.util.List;
import java.util.Locale;

/** What a text can be filled with to make a parser go back again and again. */
enum Filler {
    MARKS(""),
    QUOTES("\""),
    ESCAPED_QUOTES("\\\""),
    BACKSLASHES("\\"),
    PARENTHESES("("),
    ANGLES("<"),
    BRACKETS("[a]["),
    SPACES(" "),
    WORDS("a "),
    LETTERS("a"),
    DIGITS("1"),
    DOTS("a."),
    SIGNS("@"),
    ADDRESSES("a <a@b>,"),
    PARAMETERS(";a*0*=b"),
    OPEN_WORDS("=?a?"),
    ENCODED_WORDS("=?utf-8?q?a?= "),
    REPLIES("Re: [a] "),
    ENTITIES("&#"),
    COMMENTS("<!--<a b=\""),
    LINKS("http://a/%2"),
    WILDCARDS("*a%");

    /** For texts that pass fewer parsers than a message does. */
    static final List<Filler> FEW =
            List.of(
                    MARKS,
                    ESCAPED_QUOTES,
                    PARENTHESES,
                    SPACES,
                    WORDS,
                    LETTERS,
                    DOTS,
                    SIGNS,
                    WILDCARDS);

    private final String unit;

    Filler(String unit) {
        this.unit = unit;
    }

    /**
     * About this many characters, between two letters. Marks are in the order that takes longest to
     * sort.
     */
    String text(int length) {
        String run =
                this == MARKS
                        ? "\u0301".repeat(length / 4) + "\u0316".repeat(length / 4)
                        : unit.repeat(length / unit.length());
        return "a" + run + "z";
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
