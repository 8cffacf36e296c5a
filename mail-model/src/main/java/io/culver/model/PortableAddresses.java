package io.culver.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes domains with A-labels, so that mail needs SMTPUTF8 only for a local part. RFC 6531 §3.2
 */
public final class PortableAddresses {
    private static final Pattern ADDRESS_FIELD =
            Pattern.compile(
                    "(?i)(?:resent-)?(?:from|sender|to|cc|bcc):|(?:(?:mail-)?reply|mail-followup|disposition-notification)-to:");
    private static final String ATOMS = "[^\\s()<>\\[\\]:;@\\\\,\"]++";

    /**
     * A comment; or a word, with a domain if it is a local part. What is not closed matches, too,
     * so that nothing is scanned twice.
     */
    private static final Pattern WORD =
            Pattern.compile(
                    "\\((?:[^)\\\\]++|\\\\.)*+|(\"(?:[^\"\\\\]++|\\\\.)*+\"?|"
                            + ATOMS
                            + ")(@"
                            + ATOMS
                            + ")?");

    /** What East Asian keyboards write between labels. RFC 5895 §2 */
    private static final Pattern WIDE_DOT = Pattern.compile("[。．｡]");

    private PortableAddresses() {}

    /** The same address, with A-labels in its domain if that has any. RFC 5890 §2.3.2.1 */
    public static String withAsciiDomain(String address) {
        int domain = address.lastIndexOf('@') + 1;
        return domain == 0
                ? address
                : DomainSpelling.ascii(WIDE_DOT.matcher(address.substring(domain)).replaceAll("."))
                        .map(ascii -> address.substring(0, domain) + ascii)
                        .orElse(address);
    }

    /**
     * Rewrites the addresses whose local parts are ASCII in a header field, given with its name.
     * Other fields stay as they are.
     */
    public static String inField(String field) {
        if (isAscii(field) || !ADDRESS_FIELD.matcher(field).lookingAt()) {
            return field;
        }
        return WORD.matcher(field)
                .replaceAll(it -> {
                    boolean isPortable = it.group(2) != null && isAscii(it.group(1));
                    return Matcher.quoteReplacement(
                            isPortable ? withAsciiDomain(it.group()) : it.group());
                });
    }

    public static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x80);
    }
}
