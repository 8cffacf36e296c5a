package io.culver.http.api;

import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.TextValue;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The help texts of commands in the words of the API: fields for options, results for output, and
 * nothing about exit codes.
 */
final class ApiText {
    private static final Pattern OPTION = Pattern.compile("--([a-z][a-z0-9-]*)");
    private static final Pattern HYPHEN = Pattern.compile("-(.)");
    private static final List<List<String>> WORDS =
            List.of(
                    List.of("; the exit code is [^.]*|\\s*The exit code is [^.]*\\.", ""),
                    List.of("Prints a line for each", "Returns each"),
                    List.of(" as JSON, one in each line", ""),
                    List.of("Prints", "Returns"),
                    List.of("\\bprint(s|ed)\\b", "return$1"),
                    List.of("\\bcommand\\b", "call"),
                    List.of("run again", "repeated"),
                    List.of("[;.] (May be repeated|[Cc]an be repeated|Repeatable)\\.", "."));

    private ApiText() {}

    static String of(String help, OperationType type) {
        String text =
                OPTION.matcher(help).replaceAll(option -> '`' + fieldName(option, type) + '`');
        for (List<String> replacement : WORDS) {
            text = text.replaceAll(replacement.getFirst(), replacement.getLast());
        }
        return text;
    }

    static String of(Field argument, OperationType type) {
        return of(argument.argument().text(), type)
                + (TextValue.OrNumber.class.isAssignableFrom(argument.type())
                        ? " A JSON number is accepted, too."
                        : "");
    }

    /**
     * An option that this operation does not have gets the name that its field would usually have.
     */
    private static String fieldName(MatchResult option, OperationType type) {
        for (Field field : type.arguments()) {
            if (field.argument().option().equals(option.group())) {
                return field.name();
            }
        }
        return camelCase(option.group(1));
    }

    private static String camelCase(String hyphenated) {
        return HYPHEN.matcher(hyphenated)
                .replaceAll(hyphen -> hyphen.group(1).toUpperCase(Locale.ROOT));
    }
}
