package io.culver.node.feature.jmap.send;

import io.culver.mime.AddressList;
import io.culver.mime.Charsets;
import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.model.Address;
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

    /** Each is looked up in the directory. */
    private static final int SENDERS = 20;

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

    private List<String> addresses(String name) {
        return values(name).stream()
                .flatMap(it ->
                        AddressList.of(
                                new HeaderBlock(List.of(new HeaderField(name, new RawText(it)))),
                                name)
                                .stream())
                .flatMap(it ->
                        switch (it) {
                            case Address.Group group -> group.members().stream();
                            case Address.Mailbox one -> Stream.of(one);
                        })
                .map(AddressList::specOf)
                .toList();
    }

    /** All who are named as having written or sent the message. */
    List<String> senders() {
        List<String> all = new ArrayList<>();
        for (String name : List.of("From", "Sender", "Resent-From", "Resent-Sender")) {
            long signs = values(name).stream().mapToLong(OutgoingHeader::unquotedSigns).sum();
            if (signs > addresses(name).size()) {
                throw invalid(
                        "header:" + name,
                        name + " has an @ that is neither quoted nor part of an address");
            }
            all.addAll(addresses(name));
        }
        if (all.size() > SENDERS) {
            throw invalid("from", "The email names more than " + SENDERS + " authors and senders");
        }
        return all.stream().distinct().toList();
    }

    /**
     * Counts the @ outside of quoted strings. A quotation mark that is never closed quotes nothing.
     */
    private static long unquotedSigns(String value) {
        long signs = 0;
        long inQuotes = -1;
        for (int at = 0; at < value.length(); at++) {
            char next = value.charAt(at);
            if (next == '"') {
                inQuotes = inQuotes < 0 ? 0 : -1;
            } else if (next == '@' && inQuotes < 0) {
                signs++;
            } else if (next == '@') {
                inQuotes++;
            } else if (next == '\\' && inQuotes >= 0) {
                at++;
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

    /** Without Bcc, and with A-labels. RFC 8621 §7.5 */
    RawText forRelay() {
        return new RawText(
                fields.stream()
                        .filter(it -> !isNamed(it, "Bcc") && !isNamed(it, "Resent-Bcc"))
                        .map(it -> portable(it).replace("\n", "\r\n") + "\r\n")
                        .collect(Collectors.joining()));
    }
}
