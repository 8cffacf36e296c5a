package io.culver.jmap.compose;

import jakarta.mail.internet.ParameterList;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits long encoded parameters into lines. {@link ParameterList} splits only those in ASCII. RFC
 * 2231 §3, §4.1
 */
final class ContinuedParameters {
    /** The library begins a line for a parameter of this length. */
    private static final Pattern LONG =
            Pattern.compile("(?<=\r\n\t)(\\w++)\\*=utf-8''([^;\\s]{61,}+)");

    /** Ends with a whole character, as some programs decode each section alone. */
    private static final Pattern SECTION = Pattern.compile(".{1,54}(?<!%|%.)(?!%[89AB])");

    private ContinuedParameters() {}

    /**
     * @param value of Content-Type or Content-Disposition, as the library writes it
     */
    static String in(String value) {
        return LONG.matcher(value).replaceAll(it -> Matcher.quoteReplacement(sections(it)));
    }

    private static String sections(MatchResult parameter) {
        List<String> lines = new ArrayList<>();
        Matcher section = SECTION.matcher(parameter.group(2));
        while (section.find()) {
            String charset = lines.isEmpty() ? "utf-8''" : "";
            lines.add(parameter.group(1) + "*" + lines.size() + "*=" + charset + section.group());
        }
        return String.join(";\r\n\t", lines);
    }
}
