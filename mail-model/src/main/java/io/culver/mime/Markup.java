package io.culver.mime;

import io.culver.model.BodyFields;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kinds of text parts, other than HTML, that are not shown as they are written. */
enum Markup {
    CARD,
    /** The alternatives for AMP and for watches. */
    OTHER_HTML,
    /** RFC 1896 */
    ENRICHED,
    XML,
    /** Style sheets of the message, and RTF, which is read as a document. */
    NO_TEXT;

    private static final Pattern COMMAND =
            Pattern.compile("<(<)|<param>[^<]*+|</?[\\w-]{1,60}+>", Pattern.CASE_INSENSITIVE);
    private static final Pattern TAG = Pattern.compile("<[^<>]*+>");

    /** Data files have much of their content in attributes. */
    private static final Pattern ATTRIBUTE =
            Pattern.compile("\\s(?!xml|xsi:)[\\w:.-]++=(?:\"([^\"]*+)|'([^']*+))");

    static Optional<Markup> of(BodyFields text) {
        return switch (text.subtype().octets().toLowerCase(Locale.ROOT)) {
            case "calendar", "x-vcalendar", "vcard", "x-vcard", "directory" -> Optional.of(CARD);
            case "enriched", "richtext" -> Optional.of(ENRICHED);
            case "x-amp-html", "watch-html", "xhtml" -> Optional.of(OTHER_HTML);
            case "xml" -> Optional.of(XML);
            case "rtf" -> Optional.of(NO_TEXT);
            case "css" ->
                    MessageText.fileName(text).isEmpty() ? Optional.of(NO_TEXT) : Optional.empty();
            default -> Optional.empty();
        };
    }

    /** The signs before which a long part is best divided. */
    List<String> beginnings() {
        return switch (this) {
            case CARD -> List.of("BEGIN:VEVENT", "BEGIN:VCARD");
            case OTHER_HTML, XML -> List.of("<");
            case ENRICHED, NO_TEXT -> List.of();
        };
    }

    String textOf(String written, TextUse use) throws IOException {
        return switch (this) {
            case CARD -> CardText.of(written, use);
            case OTHER_HTML -> HtmlText.of(new StringReader(written), use);
            case ENRICHED -> COMMAND.matcher(written).replaceAll("$1");
            case XML ->
                    HtmlText.ofAttribute(
                            TAG.matcher(written.replace("<![CDATA[", "").replace("]]>", ""))
                                    .replaceAll(Markup::values));
            case NO_TEXT -> "";
        };
    }

    private static String values(MatchResult tag) {
        var values = new StringBuilder(" ");
        if (!tag.group().startsWith("<?")) {
            ATTRIBUTE
                    .matcher(tag.group())
                    .results()
                    .forEach(it -> values.append(it.group(it.start(1) < 0 ? 2 : 1)).append(' '));
        }
        return Matcher.quoteReplacement(values.toString());
    }
}
