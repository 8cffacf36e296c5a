package io.culver.node.feature.hold.evidence;

import io.culver.node.frame.api.TextForms;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lines of CSV in which no spreadsheet finds a formula. RFC 4180 §2 */
final class Csv {
    /**
     * Where a formula could begin. Spreadsheets that separate by semicolons or tabs ignore our
     * quotes, and so begin a cell after those and after a line break. An apostrophe is marked, too,
     * so that programs can remove the marks without loss.
     */
    private static final Pattern FORMULA =
            Pattern.compile("(?:^|(?<=[;\t\r\n]))(?='|[\\p{Z}\"]*+[-=+@＝＋－＠])");

    private Csv() {}

    /** The first line. Its byte order mark tells spreadsheets the charset. */
    static byte[] header(String names) {
        return ("\uFEFF" + names + "\r\n").getBytes(StandardCharsets.UTF_8);
    }

    /** An absent value is an empty cell, and a list has a line for each element. */
    static byte[] line(Object... values) {
        var line = new StringJoiner("\",\"", "\"", "\"\r\n");
        for (Object value : values) {
            String marked = FORMULA.matcher(text(value)).replaceAll("'");
            line.add(marked.replace("\"", "\"\"").replace('\0', '\uFFFD')); // readers stop at NUL
        }
        return line.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String text(Object value) {
        return switch (value) {
            case Optional<?> it -> it.map(Csv::text).orElse("");
            case List<?> it -> it.stream().map(Csv::text).collect(Collectors.joining("\n"));
            default -> TextForms.format(value);
        };
    }
}
