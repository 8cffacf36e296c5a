package io.culver.house;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Breaks generated Markdown into lines, never inside a link or code. */
final class Paragraphs {
    private static final int COLUMNS = 132;
    private static final Pattern WORD = Pattern.compile("(?:\\[[^]]*]\\(|`[^`]*`|\\S)+");

    private Paragraphs() {}

    /**
     * @param start begins the first line; the other lines are indented by its length
     */
    static String wrap(String start, String text) {
        var lines = new StringBuilder();
        var line = new StringBuilder(start);
        for (String word : WORD.matcher(text).results().map(MatchResult::group).toList()) {
            if (line.length() + word.length() > COLUMNS) {
                lines.append(line.toString().stripTrailing()).append('\n');
                line = new StringBuilder(" ".repeat(start.length()));
            }
            line.append(word).append(' ');
        }
        return lines + line.toString().stripTrailing() + "\n";
    }
}
