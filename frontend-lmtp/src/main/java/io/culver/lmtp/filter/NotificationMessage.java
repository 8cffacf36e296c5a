package io.culver.lmtp.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;

import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.store.ShortContent;
import io.culver.mime.SenderFields.Author;
import io.culver.model.DomainSpelling;
import io.culver.model.sieve.MailLines;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.language.MailAddress;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the message that {@code notify} sends. RFC 5436 §2.7 */
final class NotificationMessage {
    private static final Pattern LINE_END = Pattern.compile("\r\n|\r|\n");
    private static final Pattern NOT_PLAIN = Pattern.compile("[^ -~\t\r\n]");

    private NotificationMessage() {}

    /**
     * Returns the message for one of its recipients. Its bounces go to the user, unless it is about
     * a bounce itself.
     *
     * @param id distinguishes it from all other notifications
     */
    static Relay.Forward of(
            Action.Notify notification,
            Author from,
            String owner,
            String recipient,
            Delivery delivery,
            ZonedDateTime now,
            String id) {
        String header = header(notification, from, owner, now, id);
        return new Relay.Forward(
                delivery.sender().isEmpty() ? "" : owner,
                recipient,
                new ShortContent((header + body(notification.text())).getBytes(UTF_8)),
                header.chars().anyMatch(c -> c >= 0x80));
    }

    private static String header(
            Action.Notify notification, Author from, String owner, ZonedDateTime now, String id) {

        String domain = MailAddress.ofEnvelope(ascii(owner)).domain();
        return "Auto-Submitted: auto-notified; owner-email=\"%s\"\r\n"
                        .formatted(ascii(owner).replaceAll("[\"\\\\]", "\\\\$0"))
                + MailLines.field("Date", RFC_1123_DATE_TIME.format(now))
                + "Message-ID: <%s@%s>\r\n"
                        .formatted(id, domain.isEmpty() ? "culver.invalid" : domain)
                + MailLines.addressField("From", from.name(), ascii(from.address()))
                + addresses("To", notification.to())
                + addresses("Cc", notification.cc())
                + notification.fields().stream()
                        .map(field -> MailLines.field(field.name(), field.value()))
                        .collect(Collectors.joining());
    }

    private static String addresses(String name, List<String> addresses) {
        return addresses.isEmpty()
                ? ""
                : addresses.stream()
                        .map(NotificationMessage::ascii)
                        .collect(Collectors.joining(",\r\n ", name + ": ", "\r\n"));
    }

    /** The address with A-labels in its domain. */
    private static String ascii(String address) {
        int start = address.lastIndexOf('@') + 1;
        String domain = address.substring(start);
        return start == 0
                ? address
                : address.substring(0, start) + DomainSpelling.ascii(domain).orElse(domain);
    }

    /** The fields of MIME, and the text. Gateways to pagers do best with plain ASCII. */
    private static String body(String written) {
        String text = LINE_END.matcher(written.stripTrailing()).replaceAll("\r\n") + "\r\n";
        boolean isPlain =
                !NOT_PLAIN.matcher(text).find()
                        && text.lines().allMatch(line -> line.length() <= MailLines.OCTETS_MAX);
        return "MIME-Version: 1.0\r\nContent-Type: text/plain; charset=utf-8\r\n"
                + (isPlain
                        ? "\r\n" + text
                        : "Content-Transfer-Encoding: base64\r\n\r\n"
                                + Base64.getMimeEncoder().encodeToString(text.getBytes(UTF_8))
                                + "\r\n");
    }
}
