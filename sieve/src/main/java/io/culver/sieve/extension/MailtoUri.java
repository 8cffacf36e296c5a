package io.culver.sieve.extension;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.sieve.delivery.Action.Notify.Field;
import io.culver.sieve.language.MailAddress;
import io.culver.sieve.language.MailHeader;
import io.culver.sieve.syntax.SieveLimits;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A mailto URI, without the header fields that a notification must not take from it. RFC 6068 §2,
 * RFC 5436 §2.7
 *
 * @param fields those besides the other components
 */
record MailtoUri(
        List<String> to,
        List<String> cc,
        Optional<String> subject,
        Optional<String> body,
        List<Field> fields) {
    private static final String SCHEME = NotifyExtension.METHOD + ":";

    /** What URIs never contain, and a percent sign without its digits. RFC 3986 §2 */
    private static final Pattern MALFORMED =
            Pattern.compile("[^-A-Za-z0-9._~!$&'()*+,;=:@/?%]|%(?![0-9A-Fa-f]{2})");

    /** Fields that could hide the origin, reach more recipients, or change how the text is read. */
    private static final Pattern IGNORED =
            Pattern.compile(
                    "from|sender|bcc|auto-submitted|received|return-path|message-id|date|mime-version"
                            + "|apparently-to|(content|resent)-.*");

    static boolean hasScheme(String uri) {
        return uri.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    }

    /**
     * @throws IllegalArgumentException if the text is no such URI, with the reason
     */
    static MailtoUri parse(String uri) {
        if (!hasScheme(uri)) {
            throw new IllegalArgumentException("only mailto is supported");
        }
        Matcher malformed = MALFORMED.matcher(uri);
        if (malformed.find()) {
            throw new IllegalArgumentException(
                    "\"" + malformed.group() + "\" must be percent-encoded");
        }
        String[] halves = uri.substring(SCHEME.length()).split("\\?", 2);
        var to = new ArrayList<String>();
        var cc = new ArrayList<String>();
        Map<String, Field> fields = new LinkedHashMap<>();
        addAddresses(halves[0], to);
        for (String written : split(halves.length > 1 ? halves[1] : "", "&")) {
            String[] pair = written.split("=", 2);
            String name = decoded(pair[0]);
            if (pair.length < 2 || !MailHeader.isName(name)) {
                throw new IllegalArgumentException("\"" + written + "\" is no header field");
            }
            String key = name.toLowerCase(Locale.ROOT);
            if (key.equals("to") || key.equals("cc")) {
                addAddresses(pair[1], key.equals("to") ? to : cc);
            } else if (fields.put(key, new Field(capitalized(name), decoded(pair[1]))) != null) {
                throw new IllegalArgumentException(name + " is repeated");
            }
        }
        fields.keySet().removeIf(IGNORED.asMatchPredicate());
        Optional<String> subject = Optional.ofNullable(fields.remove("subject")).map(Field::value);
        Optional<String> body = Optional.ofNullable(fields.remove("body")).map(Field::value);
        return new MailtoUri(to, cc, subject, body, List.copyOf(fields.values()));
    }

    private static void addAddresses(String written, List<String> addresses) {
        for (String each : split(written, ",|%2[Cc]")) {
            String text = decoded(each);
            addresses.add(
                    MailAddress.parse(text)
                            .orElseThrow(() ->
                                    new IllegalArgumentException("\"" + text + "\" is no address"))
                            .toString());
            requireFew(addresses.size());
        }
    }

    private static List<String> split(String text, String separator) {
        List<String> pieces = text.isEmpty() ? List.of() : List.of(text.split(separator, -1));
        requireFew(pieces.size());
        return pieces;
    }

    private static void requireFew(int count) {
        if (count > SieveLimits.MAILTO_PARTS_MAX) {
            throw new IllegalArgumentException(
                    "it has more than " + SieveLimits.MAILTO_PARTS_MAX + " addresses or fields");
        }
    }

    /** A plus sign is no space here. RFC 6068 §5 */
    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    private static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }
}
