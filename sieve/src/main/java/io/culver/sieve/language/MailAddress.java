package io.culver.sieve.language;

import io.culver.mime.AddressList;
import io.culver.mime.EncodedWords;
import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderField;
import io.culver.model.Address;
import io.culver.model.Address.Mailbox;
import io.culver.model.DomainSpelling;
import io.culver.model.RawText;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An address without its display name.
 *
 * @param domain empty for the null reverse-path, and for a text that is not an address; the whole
 *     text is then the local part
 */
public record MailAddress(String local, String domain) {
    private static final Pattern SPECIAL = Pattern.compile("[\"\\\\]");

    /** RFC 5321 §4.5.3.1 */
    private static final int OCTETS_MAX = 254;

    /**
     * The addresses of a header field, including those in groups. A field without an address is
     * returned as one text, as in Pigeonhole.
     */
    public static List<MailAddress> in(HeaderField field) {
        List<MailAddress> found =
                AddressList.of(new HeaderBlock(List.of(field)), field.name()).stream()
                        .flatMap(MailAddress::mailboxes)
                        .map(MailAddress::of)
                        .filter(address -> !address.toString().isEmpty())
                        .toList();
        return found.isEmpty()
                ? List.of(new MailAddress(EncodedWords.decode(field.value()), ""))
                : found;
    }

    private static Stream<Mailbox> mailboxes(Address address) {
        return switch (address) {
            case Mailbox mailbox -> Stream.of(mailbox);
            case Address.Group group -> group.members().stream();
        };
    }

    private static MailAddress of(Mailbox mailbox) {
        return new MailAddress(text(mailbox.local()), text(mailbox.domain()));
    }

    private static String text(Optional<RawText> raw) {
        return raw.map(EncodedWords::decode).orElse("");
    }

    /** The address of an SMTP envelope. */
    public static MailAddress ofEnvelope(String path) {
        int at = path.lastIndexOf('@');
        return at < 0
                ? new MailAddress(path, "")
                : new MailAddress(unquoted(path.substring(0, at)), path.substring(at + 1));
    }

    private static String unquoted(String local) {
        return local.length() > 1 && local.startsWith("\"") && local.endsWith("\"")
                ? local.substring(1, local.length() - 1).replaceAll("\\\\(.)", "$1")
                : local;
    }

    /** Parses {@code sieve-address}, to which mail can be sent. RFC 5228 §2.4.2.3 */
    public static Optional<MailAddress> parse(String text) {
        RawText raw = RawText.of(text.getBytes(StandardCharsets.UTF_8));
        boolean isClean = text.chars().noneMatch(c -> c < ' ' || c == 0x7F);
        List<MailAddress> found = isClean ? in(new HeaderField("To", raw)) : List.of();
        return found.size() == 1 && found.getFirst().isWrittenIn(text.strip())
                ? Optional.of(found.getFirst())
                : Optional.empty();
    }

    /** The display name in a text that {@link #parse} accepts; empty if it has none. */
    public static String displayName(String text) {
        var field = new HeaderField("To", RawText.of(text.getBytes(StandardCharsets.UTF_8)));
        return text(
                AddressList.of(new HeaderBlock(List.of(field)), field.name()).stream()
                        .flatMap(MailAddress::mailboxes)
                        .findFirst()
                        .flatMap(Mailbox::name));
    }

    /** Whether both are one mailbox: a domain has no case, and may have two spellings. */
    public static boolean isSame(String path, String otherPath) {
        MailAddress one = ofEnvelope(path);
        MailAddress other = ofEnvelope(otherPath);
        return one.local.equals(other.local) && one.hasDomainOf(other);
    }

    public boolean hasDomainOf(MailAddress other) {
        return asciiDomain().equalsIgnoreCase(other.asciiDomain());
    }

    private String asciiDomain() {
        return DomainSpelling.ascii(domain).orElse(domain);
    }

    /** Whether a text is this address, or ends with it in angle brackets. */
    private boolean isWrittenIn(String text) {
        return isComplete()
                && Stream.of(toString(), quoted())
                        .anyMatch(it -> text.equals(it) || endsInBrackets(text, it));
    }

    private static boolean endsInBrackets(String text, String address) {
        String open =
                text.endsWith(">") ? text.substring(0, text.length() - 1).stripTrailing() : "";
        return open.endsWith(address)
                && open.substring(0, open.length() - address.length())
                        .stripTrailing()
                        .endsWith("<");
    }

    /** U+FFFD stands for octets that were no text. */
    private boolean isComplete() {
        return !local.isEmpty()
                && !domain.isEmpty()
                && toString().length() <= OCTETS_MAX
                && toString().indexOf('\uFFFD') < 0
                && domain.chars().noneMatch(c -> c <= ' ' || "<>,;:\"()\\@".indexOf(c) >= 0);
    }

    /** The address as it is written, with a local part in quotes if it needs them. */
    @Override
    public String toString() {
        if (domain.isEmpty()) {
            return local;
        }
        boolean isPlain = local.chars().noneMatch(c -> " \t()<>[]:;@\\,\"".indexOf(c) >= 0);
        return isPlain ? local + '@' + domain : quoted();
    }

    private String quoted() {
        return '"' + SPECIAL.matcher(local).replaceAll("\\\\$0") + "\"@" + domain;
    }
}
