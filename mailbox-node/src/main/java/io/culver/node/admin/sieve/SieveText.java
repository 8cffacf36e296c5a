package io.culver.node.admin.sieve;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.sieve.ScriptText;
import io.culver.sieve.SieveLanguage;
import io.culver.sieve.syntax.Argument;
import io.culver.sieve.syntax.Call;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes texts into scripts, and reads them back. RFC 5228 §2.4.2 */
final class SieveText {
    private SieveText() {}

    /**
     * {@code quoted-string}. Nothing else in it has a meaning, unless the script requires {@code
     * variables} or {@code encoded-character}.
     */
    static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    /** The script as it is stored: ManageSieve clients expect CRLF. */
    static String withCrlf(String script) {
        return withLf(script).replace("\n", "\r\n");
    }

    static String withLf(String text) {
        return text.replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Fails with {@code INVALID} unless the argument is one line of at most this length. */
    static String line(String argument, String text, int length) {
        if (withLf(text).contains("\n")) {
            throw invalid(argument, "must be a single line");
        }
        return lines(argument, text, length);
    }

    /** The text with LF as line ends. Fails with {@code INVALID} if no script can hold it. */
    static String lines(String argument, String text, int length) {
        String lines = withLf(text);
        if (lines.codePointCount(0, lines.length()) > length) {
            throw invalid(argument, "can have " + length + " characters");
        }
        if (lines.codePoints().anyMatch(SieveText::isForbidden)) {
            throw invalid(argument, "has a control character");
        }
        return lines;
    }

    private static boolean isForbidden(int c) {
        return (Character.isISOControl(c) && c != '\n' && c != '\t')
                || Character.getType(c) == Character.SURROGATE;
    }

    static MailException invalid(String argument, String problem) {
        return new MailException(MailError.INVALID, "arguments." + argument + ": " + problem);
    }

    /** Fails with {@code INVALID}, and names the place of the first error. */
    static String valid(ScriptText script) {
        new SieveLanguage()
                .error(script.value())
                .ifPresent(error -> {
                    throw invalid("script", error);
                });
        return script.value();
    }

    /** Whether a text has this whole address, in any case. */
    static boolean hasAddress(String text, String address) {
        String whole = "(?<![\\w.+-])" + Pattern.quote(address) + "(?![\\w.@-])";
        return Pattern.compile(whole, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS)
                .matcher(text)
                .find();
    }

    /** All strings of a command or test. */
    static List<String> strings(Call call) {
        return call.arguments().stream().flatMap(it -> strings(it).stream()).toList();
    }

    /** The last string of a command or test; empty if it has none. */
    static String last(Call call) {
        List<String> strings = strings(call);
        return strings.isEmpty() ? "" : strings.getLast();
    }

    /** The strings behind a tag; empty if the tag is missing. */
    static List<String> behind(String tag, Call call) {
        return call.arguments().stream()
                .dropWhile(it -> !isTag(it, tag))
                .skip(1)
                .findFirst()
                .map(it -> strings(it))
                .orElse(List.of());
    }

    static boolean has(String tag, Call call) {
        return call.arguments().stream().anyMatch(it -> isTag(it, tag));
    }

    private static boolean isTag(Argument argument, String name) {
        return argument instanceof Argument.Tag tag && tag.name().equals(name);
    }

    private static List<String> strings(Argument argument) {
        return argument instanceof Argument.Strings strings ? strings.values() : List.of();
    }

    /** All commands and tests, at any depth. */
    static Stream<Call> all(List<Call> calls) {
        return calls.stream()
                .flatMap(it ->
                        Stream.of(Stream.of(it), all(it.tests()), all(it.block().orElse(List.of())))
                                .flatMap(part -> part));
    }
}
