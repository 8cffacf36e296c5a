package io.culver.sieve.extension;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Run;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** What changes a text before a variable gets it. RFC 5229 §4.1, RFC 5435 §6 */
final class Modifiers {
    private static final Pattern WILDCARD = Pattern.compile("[*?\\\\]");
    private static final Pattern OF_REGEX = Pattern.compile("[*+?.^$|(){}\\[\\]\\\\]");
    private static final HexFormat PERCENT = HexFormat.of().withUpperCase();
    private static final String VARIABLES = "variables";

    /** From the highest precedence to the lowest; modifiers of the same one exclude each other. */
    private static final List<List<Modifier>> ALL =
            List.of(
                    List.of(
                            new Modifier("lower", VARIABLES, Modifiers::lower),
                            new Modifier("upper", VARIABLES, Modifiers::upper)),
                    List.of(
                            new Modifier(
                                    "lowerfirst", VARIABLES, it -> lower(first(it)) + rest(it)),
                            new Modifier(
                                    "upperfirst", VARIABLES, it -> upper(first(it)) + rest(it))),
                    List.of(
                            new Modifier("quotewildcard", VARIABLES, it -> quoted(WILDCARD, it)),
                            new Modifier("quoteregex", "regex", it -> quoted(OF_REGEX, it))),
                    List.of(new Modifier("encodeurl", "enotify", Modifiers::percentEncoded)),
                    List.of(new Modifier("length", VARIABLES, Modifiers::length)));

    private final List<Modifier> given;

    private Modifiers(List<Modifier> given) {
        this.given = List.copyOf(given);
    }

    /** Takes {@code [MODIFIER]} from the tags. */
    static Modifiers parse(Arguments in) {
        var modifiers = new ArrayList<Modifier>();
        for (List<Modifier> exclusive : ALL) {
            List<Modifier> given =
                    exclusive.stream().filter(it -> in.flag(it.tag(), it.capability())).toList();
            if (given.size() > 1) {
                throw in.error(
                        ":" + given.getFirst().tag() + " excludes :" + given.getLast().tag());
            }
            modifiers.addAll(given);
        }
        return new Modifiers(modifiers);
    }

    String apply(Run run, String original) {
        String text = original;
        for (Modifier modifier : given) {
            run.spend(text.length());
            text = modifier.change().apply(text);
        }
        return text;
    }

    private static String lower(String text) {
        return shifted(text, 'A', 'a');
    }

    private static String upper(String text) {
        return shifted(text, 'a', 'A');
    }

    /** Changes the case of ASCII letters only. RFC 5229 §4.1.3 */
    private static String shifted(String text, char from, char to) {
        char[] shifted = text.toCharArray();
        for (int i = 0; i < shifted.length; i++) {
            if (shifted[i] >= from && shifted[i] <= from + ('z' - 'a')) {
                shifted[i] = (char) (shifted[i] - from + to);
            }
        }
        return new String(shifted);
    }

    private static String first(String text) {
        return text.substring(0, text.offsetByCodePoints(0, text.isEmpty() ? 0 : 1));
    }

    private static String rest(String text) {
        return text.substring(first(text).length());
    }

    private static String quoted(Pattern special, String text) {
        return special.matcher(text).replaceAll("\\\\$0");
    }

    /** Leaves only {@code unreserved} as it is. RFC 3986 §2.3 */
    private static String percentEncoded(String text) {
        var encoded = new StringBuilder();
        for (byte octet : text.getBytes(UTF_8)) {
            if (octet > 0 && (Character.isLetterOrDigit(octet) || "-._~".indexOf(octet) >= 0)) {
                encoded.append((char) octet);
            } else {
                PERCENT.toHexDigits(encoded.append('%'), octet);
            }
        }
        return encoded.toString();
    }

    private static String length(String text) {
        return Integer.toString(text.codePointCount(0, text.length()));
    }

    private record Modifier(String tag, String capability, UnaryOperator<String> change) {}
}
