package io.culver.jmap.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.culver.jmap.core.Ijson;
import io.culver.mime.AddressList;
import io.culver.mime.Charsets;
import io.culver.mime.EncodedWords;
import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.mime.SentDate;
import io.culver.model.Address;
import io.culver.model.RawText;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A header field as it is in the message, with its parsed forms. RFC 8621 §4.1.2 */
record WrittenField(String name, RawText value) {
    /** Only between white space. RFC 2047 §5 */
    private static final Pattern WORD =
            Pattern.compile(
                    "(?<![^ \\t])=\\?([^?\\s*]++)(?:\\*[^?\\s]*+)?\\?(?:[bB]\\?[A-Za-z0-9+/]*+=*+|[qQ]\\?[^?\\s]*+)\\?=(?![^ \\t])");

    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    static List<WrittenField> allOf(byte[] header) {
        List<WrittenField> fields = new ArrayList<>();
        HeaderBlock.forEachAsWritten(
                header, (name, value) -> fields.add(new WrittenField(name, value)));
        return fields;
    }

    static String utf8(String octets) {
        return new String(octets.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private String unfolded() {
        return value.octets().replace("\r\n", "").replace("\n", "").replace("\0", "");
    }

    JsonNode raw() {
        return Ijson.text(Optional.of(utf8(value.octets().replace("\0", ""))));
    }

    JsonNode text() {
        return Ijson.text(Optional.of(decoded(unfolded().replaceFirst("^ +", ""))));
    }

    /** Adjacent words are decoded together, as a character can be split between them. */
    private static String decoded(String octets) {
        var text = new StringBuilder();
        int first = 0;
        int end = 0;
        for (Matcher word = WORD.matcher(octets); word.find(); ) {
            if (Charsets.isKnown(word.group(1))) {
                String between = octets.substring(end, word.start());
                if (first == end || !between.isBlank()) {
                    text.append(words(octets.substring(first, end))).append(utf8(between));
                    first = word.start();
                }
                end = word.end();
            }
        }
        return Normalizer.normalize(
                text.append(words(octets.substring(first, end)))
                        .append(utf8(octets.substring(end))),
                Normalizer.Form.NFC);
    }

    private static String words(String octets) {
        return CONTROL.matcher(EncodedWords.decode(new RawText(octets))).replaceAll("");
    }

    JsonNode addresses() {
        return Ijson.array(
                groups().valueStream().flatMap(it -> it.path("addresses").valueStream()));
    }

    JsonNode groups() {
        ArrayNode groups = Ijson.array(Stream.empty());
        ArrayNode loose = null;
        for (Address address :
                AddressList.of(
                        new HeaderBlock(
                                List.of(
                                        new HeaderField(
                                                name, new RawText(unfolded().replace('\r', ' '))))),
                        name)) {
            switch (address) {
                case Address.Group it -> {
                    groups.addObject()
                            .<ObjectNode>set("name", displayName(Optional.of(it.name())))
                            .set(
                                    "addresses",
                                    Ijson.array(it.members().stream().map(WrittenField::address)));
                    loose = null;
                }
                case Address.Mailbox it -> {
                    loose =
                            loose == null
                                    ? groups.addObject().putNull("name").putArray("addresses")
                                    : loose;
                    loose.add(address(it));
                }
            }
        }
        return groups;
    }

    private static ObjectNode address(Address.Mailbox it) {
        return Ijson.object()
                .<ObjectNode>set("name", displayName(it.name()))
                .put("email", Ijson.clean(AddressList.specOf(it)));
    }

    // Deviates from RFC 2047 §5: words in quotes are decoded, too, as many programs write them.
    private static JsonNode displayName(Optional<RawText> name) {
        return Ijson.text(name.map(it -> decoded(it.octets()).strip()).filter(it -> !it.isEmpty()));
    }

    JsonNode messageIds() {
        return Ijson.texts(bracketed().stream().filter(it -> it.contains("@")).toList());
    }

    JsonNode urls() {
        return Ijson.texts(bracketed());
    }

    JsonNode date() {
        var date = new RawText(unfolded());
        return Ijson.text(
                SentDate.moment(date)
                        .map(it ->
                                DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                                        it.atOffset(SentDate.zone(date)))));
    }

    /** What is in angle brackets outside of comments, without white space. */
    List<String> bracketed() {
        String octets = unfolded();
        List<String> found = new ArrayList<>();
        int depth = 0;
        int last = octets.lastIndexOf('>');
        for (int at = 0; at < last; at++) {
            char next = octets.charAt(at);
            if (next == '<' && depth == 0) {
                int end = octets.indexOf('>', at);
                found.add(utf8(octets.substring(at + 1, end).replace(" ", "").replace("\t", "")));
                at = end;
            } else if (next == '\\') {
                at++;
            } else if (next == '(' || (next == ')' && depth > 0)) {
                depth += next == '(' ? 1 : -1;
            }
        }
        found.removeIf(String::isEmpty);
        return found;
    }
}
