package io.culver.mime;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of an invitation or a contact, as a program shows it. RFC 5545 §3.1, RFC 6350 §3 */
public final class CardText {
    private static final Pattern BEGINNING =
            Pattern.compile("\\s*+BEGIN:V(CALENDAR|CARD)", Pattern.CASE_INSENSITIVE);
    private static final Pattern FOLD = Pattern.compile("\r?\n[ \t]");
    private static final Pattern ESCAPE = Pattern.compile("\\\\([nN,;:\\\\])");
    private static final Pattern PERSON =
            Pattern.compile(
                    ";(?:CN|LABEL|(?:X-)?FILENAME)=(\"[^\"]*+|[^;]*+)", Pattern.CASE_INSENSITIVE);
    private static final Pattern CHARSET = Pattern.compile("CHARSET=([\\w-]++)");

    /** The properties that users read. Calendar programs also search for UID. */
    private static final Set<String> SHOWN =
            Set.of(
                    "SUMMARY",
                    "DESCRIPTION",
                    "LOCATION",
                    "COMMENT",
                    "CATEGORIES",
                    "RESOURCES",
                    "CONTACT",
                    "ORGANIZER",
                    "ATTENDEE",
                    "URL",
                    "CONFERENCE",
                    "ATTACH",
                    "NAME",
                    "UID",
                    "FN",
                    "N",
                    "NICKNAME",
                    "ORG",
                    "TITLE",
                    "ROLE",
                    "ADR",
                    "LABEL",
                    "TEL",
                    "EMAIL",
                    "IMPP",
                    "NOTE",
                    "BDAY");

    private static final List<String> PREVIEWED = List.of("SUMMARY", "LOCATION", "DESCRIPTION");

    /** Characters of a property's name and parameters that are repeated for its rest. */
    private static final int HEAD_MAX = 1024;

    private CardText() {}

    /**
     * A property.
     *
     * @param head its name and parameters
     */
    private record Line(String name, String head, String value) {
        static Line of(String line) {
            boolean isQuoted = false;
            int colon = 0;
            while (colon < line.length() && (isQuoted || line.charAt(colon) != ':')) {
                isQuoted ^= line.charAt(colon++) == '"';
            }
            String head = line.substring(0, colon);
            String name = head.split(";", 2)[0];
            return new Line(
                    name.substring(name.indexOf('.') + 1).toUpperCase(Locale.ROOT),
                    head,
                    line.substring(Math.min(colon + 1, line.length())));
        }

        boolean has(String parameter) {
            return head.toUpperCase(Locale.ROOT).contains(parameter);
        }
    }

    /** Any other text is returned as it is. */
    public static String of(String written, TextUse use) throws IOException {
        if (!BEGINNING.matcher(written).lookingAt()) {
            return written;
        }
        var text = new StringBuilder();
        var previewed = new TreeMap<Integer, String>();
        boolean isAlarm = false;
        for (Iterator<String> lines = FOLD.matcher(written).replaceAll("").lines().iterator();
                lines.hasNext(); ) {
            Line line = Line.of(lines.next());
            String value = value(line, lines);
            if (value.equalsIgnoreCase("VALARM")) {
                isAlarm = line.name.equals("BEGIN");
            } else if (line.name.equals("X-ALT-DESC")) {
                text.append(HtmlText.of(new StringReader(value), use)).append('\n');
            } else if (SHOWN.contains(line.name) && !isAlarm) {
                PERSON.matcher(line.head)
                        .results()
                        .forEach(it -> text.append(it.group(1).replace("\"", "")).append('\n'));
                text.append(line.has("BASE64") ? "" : value).append('\n');
                previewed.putIfAbsent(PREVIEWED.indexOf(line.name), value);
            }
        }
        return use == TextUse.PREVIEW
                ? String.join("\n", previewed.tailMap(0).values())
                : text.toString();
    }

    /**
     * What must precede the rest of a text so that {@link #of} reads it as it would after this
     * block: the mark of a card, and the head of the property in which the block ends.
     */
    public static String contextAfter(String block) {
        if (!BEGINNING.matcher(block).lookingAt()) {
            return "";
        }
        String unfolded = FOLD.matcher(block).replaceAll("");
        Line last = Line.of(unfolded.substring(unfolded.lastIndexOf('\n') + 1));
        String head = last.head.substring(0, Math.min(last.head.length(), HEAD_MAX));
        return "BEGIN:VCARD\n" + (head.isEmpty() ? "" : head + ":");
    }

    private static String value(Line line, Iterator<String> following) throws IOException {
        String value = line.has("QUOTED-PRINTABLE") ? decoded(line, following) : line.value;
        return ESCAPE.matcher(value)
                .replaceAll(it -> it.group(1).equalsIgnoreCase("n") ? "\n" : "$1");
    }

    /** vCard 2.1, which phones still write. */
    private static String decoded(Line line, Iterator<String> following) throws IOException {
        var encoded = new StringBuilder(line.value);
        for (String last = line.value; last.endsWith("=") && following.hasNext(); ) {
            last = following.next();
            encoded.append("\r\n").append(last);
        }
        Matcher charset = CHARSET.matcher(line.head);
        var octets = new ByteArrayInputStream(encoded.toString().getBytes(StandardCharsets.UTF_8));
        return Charsets.reader(
                        new QuotedPrintableInputStream(octets),
                        charset.find() ? charset.group(1) : "")
                .readAllAsString();
    }
}
