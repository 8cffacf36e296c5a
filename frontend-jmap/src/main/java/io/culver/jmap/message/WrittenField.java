package io.culver.jmap.message;

import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.JmapLimits;
import io.culver.mime.AddressList;
import io.culver.mime.Charsets;
import io.culver.mime.EncodedWords;
import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.mime.MimeLimits;
import io.culver.mime.SentDate;
import io.culver.model.Address;
import io.culver.model.Normalization;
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
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A header field as it is in the message, with its parsed forms. RFC 8621 §4.1.2
 *
 * <p>Each form has a method that returns its JSON. A value that does not have the form yields null
 * or an empty list, not an error.
 *
 * <p>Strings that are named {@code octets} have one character for each octet, as in {@link
 * RawText}.
 *
 * @param name in the sender's spelling
 * @param value all that follows the colon, still folded, without the last line end
 */
record WrittenField(String name, RawText value) {
    /**
     * {@code =?charset?encoding?text?=}, but only between white space. RFC 2047 §5
     *
     * <p>Group 1 is the charset.
     */
    private static final Pattern ENCODED_WORD =
            Pattern.compile(
                    "(?<![^ \\t])" // at the beginning, or after white space
                            + "=\\?([^?\\s*]++)" // the charset
                            + "(?:\\*[^?\\s]*+)?" // a language, which is ignored
                            + "\\?(?:[bB]\\?[A-Za-z0-9+/]*+=*+" // the text in base64,
                            + "|[qQ]\\?[^?\\s]*+)" // or in the Q encoding
                            + "\\?=(?![^ \\t])"); // at the end, or before white space

    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    /** The fields of a header, in their order. */
    static List<WrittenField> allOf(byte[] header) {
        List<WrittenField> fields = new ArrayList<>();
        HeaderBlock.forEachAsWritten(
                header, (name, value) -> fields.add(new WrittenField(name, value)));
        return fields;
    }

    /** Decodes octets as UTF-8. Malformed ones become U+FFFD. */
    static String utf8(String octets) {
        return new String(octets.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** The beginning of this field, if it is longer than any program writes one. */
    WrittenField cutIfHostile() {
        String octets = value.octets();
        return octets.length() <= MimeLimits.TEXT_OCTETS_MAX
                ? this
                : new WrittenField(
                        name, new RawText(octets.substring(0, JmapLimits.CUT_FIELD_OCTETS)));
    }

    /** The form Raw: the value with its folding and its encoded words, but without NULs. */
    JsonNode raw() {
        return Ijson.text(Optional.of(utf8(value.octets().replace("\0", ""))));
    }

    /** The form Text: the value unfolded and decoded, without the spaces at its beginning. */
    JsonNode text() {
        String octets = unfolded().replaceFirst("^ +", "");
        return Ijson.text(Optional.of(decoded(octets)));
    }

    /** The form Addresses: all mailboxes in one list, whether they are in a group or not. */
    JsonNode addresses() {
        return Ijson.array(
                groups().valueStream().flatMap(group -> group.path("addresses").valueStream()));
    }

    /**
     * The form GroupedAddresses. Consecutive mailboxes outside of any group form a group without a
     * name.
     */
    JsonNode groups() {
        ArrayNode groups = Ijson.array(Stream.empty());
        ArrayNode ungrouped = null; // the addresses of the last group, if that has no name
        for (Address address : parseAddresses()) {
            switch (address) {
                case Address.Group group -> {
                    groups.add(groupJson(group));
                    ungrouped = null;
                }
                case Address.Mailbox mailbox -> {
                    if (ungrouped == null) {
                        ungrouped = groups.addObject().putNull("name").putArray("addresses");
                    }
                    ungrouped.add(mailboxJson(mailbox));
                }
            }
        }
        return groups;
    }

    /** The form MessageIds: the ids without their angle brackets, or null if there are none. */
    JsonNode messageIds() {
        return Ijson.texts(bracketed().stream().filter(id -> id.contains("@")).toList());
    }

    /** The form URLs: the URLs without their angle brackets, or null if there are none. */
    JsonNode urls() {
        return Ijson.texts(bracketed());
    }

    /** The form Date: the time in the sender's zone, or null if the value is no date. */
    JsonNode date() {
        var date = new RawText(unfolded());
        return Ijson.text(
                SentDate.moment(date)
                        .map(moment -> moment.atOffset(SentDate.zone(date)))
                        .map(DateTimeFormatter.ISO_OFFSET_DATE_TIME::format));
    }

    /**
     * The texts in angle brackets outside of comments, without white space. Empty ones are left
     * out.
     */
    List<String> bracketed() {
        String octets = unfolded();
        List<String> found = new ArrayList<>();
        int commentDepth = 0;
        int lastClosing = octets.lastIndexOf('>'); // so each '<' that the loop finds is closed
        for (int at = 0; at < lastClosing; at++) {
            char next = octets.charAt(at);
            if (next == '<' && commentDepth == 0) {
                int closing = octets.indexOf('>', at);
                String inside = octets.substring(at + 1, closing);
                found.add(utf8(inside.replace(" ", "").replace("\t", "")));
                at = closing;
            } else if (next == '\\') {
                at++; // a quoted character opens and closes nothing
            } else if (next == '(') {
                commentDepth++;
            } else if (next == ')' && commentDepth > 0) {
                commentDepth--;
            }
        }
        found.removeIf(String::isEmpty);
        return found;
    }

    /** The octets of the value on one line, without NULs. */
    private String unfolded() {
        return value.octets().replace("\r\n", "").replace("\n", "").replace("\0", "");
    }

    /** {@link AddressList} reads from a header, so it gets one that has only this field. */
    private List<Address> parseAddresses() {
        var field = new HeaderField(name, new RawText(unfolded().replace('\r', ' ')));
        return AddressList.of(new HeaderBlock(List.of(field)), name);
    }

    private static ObjectNode groupJson(Address.Group group) {
        ObjectNode json = Ijson.object();
        json.set("name", displayName(Optional.of(group.name())));
        json.set("addresses", Ijson.array(group.members().stream().map(WrittenField::mailboxJson)));
        return json;
    }

    private static ObjectNode mailboxJson(Address.Mailbox mailbox) {
        ObjectNode json = Ijson.object();
        json.set("name", displayName(mailbox.name()));
        json.put("email", Ijson.clean(AddressList.specOf(mailbox)));
        return json;
    }

    /** The decoded name, or null if it is missing or blank. */
    private static JsonNode displayName(Optional<RawText> name) {
        // Deviates from RFC 2047 §5: words in quotes are decoded, too, as many programs write them.
        Optional<String> text = name.map(written -> decoded(written.octets()).strip());
        return Ijson.text(text.filter(stripped -> !stripped.isEmpty()));
    }

    /**
     * Decodes the encoded words, and all other octets as UTF-8. The result is in Unicode's form
     * NFC.
     *
     * <p>Words with only white space between them are a <i>run</i>. A run is decoded as a whole, as
     * a character can be split between its words.
     */
    private static String decoded(String octets) {
        var text = new StringBuilder();
        // The run that is not decoded yet; empty until the first word is found.
        int runStart = 0;
        int runEnd = 0;
        Matcher word = ENCODED_WORD.matcher(octets);
        while (word.find()) {
            if (!Charsets.isKnown(word.group(1))) {
                continue; // the word stays as it is written
            }
            String gap = octets.substring(runEnd, word.start());
            boolean continuesRun = runStart < runEnd && gap.isBlank();
            if (!continuesRun) {
                text.append(decodedRun(octets.substring(runStart, runEnd))).append(utf8(gap));
                runStart = word.start();
            }
            runEnd = word.end();
        }
        text.append(decodedRun(octets.substring(runStart, runEnd)));
        text.append(utf8(octets.substring(runEnd)));
        return Normalization.of(text, Normalizer.Form.NFC);
    }

    /** Decodes adjacent encoded words, and drops the control characters that they contain. */
    private static String decodedRun(String octets) {
        return CONTROL.matcher(EncodedWords.decode(new RawText(octets))).replaceAll("");
    }
}
