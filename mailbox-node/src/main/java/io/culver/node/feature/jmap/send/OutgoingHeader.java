package io.culver.node.feature.jmap.send;

import io.culver.mime.Charsets;
import io.culver.mime.SenderFields;
import io.culver.mime.SenderFields.Author;
import io.culver.model.PortableAddresses;
import io.culver.model.RawText;
import io.culver.model.email.SetError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The header of a message that a user sends. It must be so regular that the relay and the
 * recipients cannot read other fields or senders in it. RFC 5322 §2.2
 */
final class OutgoingHeader {
    /** Postfix cuts a field at 100 KiB. */
    static final int OCTETS = 256 << 10;

    private static final Pattern END = Pattern.compile("(?<=\\n)\\r?\\n");
    private static final Pattern FIELD = Pattern.compile("[!-9;-~]++:[^\\r\\x00]*+");

    /** With LF as their line ends. */
    private final List<String> fields;

    private final int length;

    /**
     * Reads the header in the first {@link #OCTETS} of a message. Fails with {@code invalidEmail}.
     */
    OutgoingHeader(byte[] beginning) {
        String text = RawText.of(beginning).octets();
        Matcher end = END.matcher(text);
        length = end.find() ? end.start() : text.length();
        fields = List.of(text.substring(0, length).replace("\r\n", "\n").split("\\n(?![ \\t])", 0));
        if (length >= OCTETS || !fields.stream().allMatch(FIELD.asMatchPredicate())) {
            throw invalid("headers", "The header is too long, or has a line that is no field");
        }
        if (values("From").size() != 1 || addresses("From").isEmpty()) {
            throw invalid("from", "The email needs one From with an address");
        }
        if (addresses("Sender").size() > 1
                || (addresses("From").size() > 1 && addresses("Sender").isEmpty())) {
            throw invalid("sender", "The email must have a single sender");
        }
    }

    private static SetError invalid(String property, String text) {
        return new SetError("invalidEmail", text, List.of(property), 0);
    }

    /** Where the empty line before the body begins. */
    int length() {
        return length;
    }

    private static boolean isNamed(String field, String name) {
        return field.regionMatches(true, 0, name + ":", 0, name.length() + 1);
    }

    private List<String> values(String name) {
        return fields.stream()
                .filter(it -> isNamed(it, name))
                .map(it -> it.substring(name.length() + 1).replace("\n", ""))
                .toList();
    }

    private List<Author> authors(String name) {
        return values(name).stream()
                .flatMap(it -> SenderFields.authors(new RawText(it)).stream())
                .toList();
    }

    private List<String> addresses(String name) {
        return authors(name).stream().map(Author::address).toList();
    }

    /** All who are named as having written or sent the message. */
    List<String> senders() {
        List<Author> all = new ArrayList<>();
        for (String name : SenderFields.NAMES) {
            long signs = values(name).stream().mapToLong(OutgoingHeader::unquotedSigns).sum();
            if (signs > authors(name).size()) {
                throw invalid(
                        "header:" + name,
                        name + " has an @ that is neither quoted nor part of an address");
            }
            all.addAll(authors(name));
        }
        if (all.size() > SenderFields.ADDRESSES_MAX) {
            throw invalid(
                    "from",
                    "The email names more than "
                            + SenderFields.ADDRESSES_MAX
                            + " authors and senders");
        }
        if (!all.stream().allMatch(Author::isPlain)) {
            throw new SetError(
                    "forbiddenFrom", "From or Sender has something that is no plain address");
        }
        return all.stream().map(Author::address).distinct().toList();
    }

    /**
     * Counts the @ outside of quoted strings. A quotation mark quotes nothing if it is in a
     * comment, or is never closed.
     */
    private static long unquotedSigns(String value) {
        long signs = 0;
        long inQuotes = -1;
        int comments = 0;
        for (int at = 0; at < value.length(); at++) {
            boolean isQuoted = inQuotes >= 0;
            switch (value.charAt(at)) {
                case '"' -> inQuotes = isQuoted || comments > 0 ? -1 : 0;
                case '(' -> comments += isQuoted ? 0 : 1;
                case ')' -> comments -= isQuoted || comments == 0 ? 0 : 1;
                case '\\' -> at += isQuoted ? 1 : 0;
                case '@' -> {
                    inQuotes += isQuoted ? 1 : 0;
                    signs += isQuoted ? 0 : 1;
                }
                default -> {}
            }
        }
        return signs + Math.max(0, inQuotes);
    }

    List<String> recipients() {
        return Stream.of("To", "Cc", "Bcc").flatMap(it -> addresses(it).stream()).toList();
    }

    /** Programs that import their mail write its header themselves. */
    private static String portable(String field) {
        return Charsets.decodeStrictly(new RawText(field).toBytes(), "UTF-8")
                .map(PortableAddresses::inField)
                .map(it -> RawText.of(it.getBytes(StandardCharsets.UTF_8)).octets())
                .orElse(field);
    }

    /** Without Bcc, with A-labels, and with the {@link #senders} written anew. RFC 8621 §7.5 */
    RawText forRelay() {
        return new RawText(
                fields.stream()
                        .filter(it -> !isNamed(it, "Bcc") && !isNamed(it, "Resent-Bcc"))
                        .map(OutgoingHeader::forRelay)
                        .collect(Collectors.joining()));
    }

    private static String forRelay(String field) {
        for (String name : SenderFields.NAMES) {
            if (isNamed(field, name)) {
                var value = new RawText(field.substring(name.length() + 1).replace("\n", ""));
                return SenderFields.written(name, SenderFields.authors(value)).octets();
            }
        }
        return portable(field).replace("\n", "\r\n") + "\r\n";
    }
}
