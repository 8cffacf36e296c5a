package io.culver.mime;

import io.culver.model.Address;
import io.culver.model.PortableAddresses;
import io.culver.model.RawText;
import io.culver.model.sieve.MailLines;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The header fields that say who has written or sent a message. Parsers disagree about their odd
 * forms, so those that a user has chosen never leave as they are: they are {@linkplain #written
 * written anew} from the addresses that were checked. RFC 5322 §3.6.2, §3.6.6
 */
public final class SenderFields {
    public static final List<String> NAMES =
            List.of("From", "Sender", "Resent-From", "Resent-Sender");

    /** In all these fields of a message. Each is looked up in the directory. */
    public static final int ADDRESSES_MAX = 20;

    private static final String ATOM = "[^\\p{Cc}\\p{Z}()<>\\[\\]:;@\\\\,.\"]++";
    private static final String DOT_ATOM = ATOM + "(?:\\." + ATOM + ")*+";

    /** Without quotes or encoded words, which could hide another address. */
    private static final Pattern PLAIN =
            Pattern.compile("(?=.{3,254}\\z)(?!.*=\\?)" + DOT_ATOM + "@" + DOT_ATOM);

    /** An @, and what some programs take for one. */
    private static final Pattern AT = Pattern.compile(" ?[@\uFE6B\uFF20] ?");

    private SenderFields() {}

    /**
     * One who is named in such a field.
     *
     * @param name the display name, in Unicode; may be empty
     */
    public record Author(String name, String address) {
        /** Whether every parser reads the address alike. */
        public boolean isPlain() {
            return PLAIN.matcher(address).matches();
        }

        /** The name, so that no parser finds another address in it, even after decoding it. */
        public String safeName() {
            return name.equalsIgnoreCase(address)
                    ? name
                    : AT.matcher(name).replaceAll(" at ").replace("=?", "= ?");
        }
    }

    /** Those in the unfolded value of a field, including the members of groups. */
    public static List<Author> authors(RawText value) {
        return AddressList.of(new HeaderBlock(List.of(new HeaderField("From", value))), "From")
                .stream()
                .flatMap(SenderFields::mailboxes)
                .map(it ->
                        new Author(
                                it.name().map(EncodedWords::decode).orElse(""),
                                AddressList.specOf(it)))
                .toList();
    }

    private static Stream<Address.Mailbox> mailboxes(Address address) {
        return switch (address) {
            case Address.Group group -> group.members().stream();
            case Address.Mailbox one -> Stream.of(one);
        };
    }

    /**
     * A field in UTF-8, with its line end; empty without authors.
     *
     * @param authors all are {@linkplain Author#isPlain plain}
     */
    public static RawText written(String field, List<Author> authors) {
        String value =
                authors.stream()
                        .map(it -> mailbox(field, it))
                        .collect(Collectors.joining(",\r\n "));
        return RawText.of(
                (authors.isEmpty() ? "" : field + ": " + value + "\r\n")
                        .getBytes(StandardCharsets.UTF_8));
    }

    private static String mailbox(String field, Author author) {
        if (!author.isPlain()) {
            throw new IllegalArgumentException("not a plain address");
        }
        String address = author.address();
        boolean isPortable = PortableAddresses.isAscii(address.substring(0, address.indexOf('@')));
        return MailLines.addressField(
                        field,
                        author.safeName(),
                        isPortable ? PortableAddresses.withAsciiDomain(address) : address)
                .substring(field.length() + 1)
                .strip();
    }
}
