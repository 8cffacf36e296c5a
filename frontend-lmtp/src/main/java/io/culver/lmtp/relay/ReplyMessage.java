package io.culver.lmtp.relay;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.PortableAddresses;
import io.culver.model.sieve.MailLines;
import jakarta.activation.DataHandler;
import jakarta.mail.Header;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes an automatic reply as a message. RFC 5230 §5 */
final class ReplyMessage {
    /** Levels of parts in a reply that a script has written in MIME. */
    private static final int DEPTH_MAX = 10;

    /** Fields that are written here, also if the script's MIME entity has them. */
    private static final String[] OWN = {
        "From", "To", "Subject", "Auto-Submitted", "In-Reply-To", "References", "Message-ID"
    };

    private static final Pattern HARMLESS =
            Pattern.compile("(?i)(?!sender\\z|resent-|return-path\\z)[!-9;-~]++");

    /** How a MIME entity begins. Any other text would end up in the header, unseen. */
    private static final Pattern ENTITY = Pattern.compile("[!-9;-~]++[ \\t]*+:|\\r?\\n");

    /** Angus Mail would write the date in the machine's zone. RFC 5322 §3.3 */
    private static final DateTimeFormatter DATE =
            DateTimeFormatter.ofPattern("EEE, d MMM uuuu HH:mm:ss Z '(UTC)'", Locale.US);

    private ReplyMessage() {}

    /** Fails with {@code CANNOT} if the script's MIME entity is malformed. */
    static byte[] of(AutomaticReply reply, Instant now) {
        var octets = new ByteArrayOutputStream();
        octets.writeBytes(header(reply, now).getBytes(UTF_8));
        try {
            MimeMessage body = body(reply);
            body.setHeader("Date", DATE.format(now.atOffset(ZoneOffset.UTC)));
            body.saveChanges();
            body.writeTo(octets, leftOut(body));
        } catch (MessagingException | IOException e) {
            throw new MailException(
                    MailError.CANNOT, "The reply is not valid MIME: " + e.getMessage());
        }
        if (hasLongLine(octets.toByteArray())) {
            throw new MailException(
                    MailError.CANNOT,
                    "The reply has a header line of more than " + MailLines.OCTETS_MAX + " octets");
        }
        return octets.toByteArray();
    }

    private static String header(AutomaticReply reply, Instant now) {
        String from = PortableAddresses.withAsciiDomain(reply.from());
        List<String> thread = reply.references();
        UUID id = UUID.nameUUIDFromBytes((now + " " + reply).getBytes(UTF_8));
        String domain =
                from.contains("@") ? from.substring(from.lastIndexOf('@') + 1) : "culver.invalid";
        return "Message-ID: <%s@%s>\r\n".formatted(id, domain)
                + MailLines.addressField("From", reply.fromName(), from)
                + MailLines.addressField("To", "", PortableAddresses.withAsciiDomain(reply.to()))
                + MailLines.field("Subject", reply.subject())
                + MailLines.field("Auto-Submitted", "auto-replied")
                + (thread.isEmpty()
                        ? ""
                        : MailLines.field("In-Reply-To", thread.getLast())
                                + MailLines.field("References", String.join(" ", thread)));
    }

    private static MimeMessage body(AutomaticReply reply) throws MessagingException, IOException {
        Session session = Session.getInstance(new Properties());
        if (!reply.isMime() || !ENTITY.matcher(reply.text()).lookingAt()) {
            var message = new MimeMessage(session);
            message.setText(reply.text(), UTF_8.name());
            return message;
        }
        byte[] entity = reply.text().getBytes(UTF_8);
        var message = new MimeMessage(session, new ByteArrayInputStream(entity));
        if (hasLongLine(entity)) {
            encode(message, 0);
        }
        return message;
    }

    private static boolean hasLongLine(byte[] octets) {
        return new String(octets, ISO_8859_1)
                .lines()
                .anyMatch(line -> line.length() > MailLines.OCTETS_MAX);
    }

    /** Lets the library choose the transfer encoding of each part, which keeps lines short. */
    private static void encode(Part part, int depth) throws MessagingException, IOException {
        String type = part.getContentType();
        if (depth < DEPTH_MAX
                && part.isMimeType("multipart/*")
                && part.getContent() instanceof Multipart parts) {
            for (int i = 0; i < parts.getCount(); i++) {
                encode(parts.getBodyPart(i), depth + 1);
            }
            part.setContent(parts);
        } else {
            part.setDataHandler(
                    new DataHandler(new ByteArrayDataSource(part.getInputStream(), type)));
            part.setHeader("Content-Type", type);
        }
    }

    /** The entity names no sender, not even in a field that only some parsers take for one. */
    private static String[] leftOut(MimeMessage body) throws MessagingException {
        Stream<String> unsafe =
                Collections.list(body.getAllHeaders()).stream()
                        .map(Header::getName)
                        .filter(HARMLESS.asMatchPredicate().negate());
        return Stream.concat(Stream.of(OWN), unsafe).toArray(String[]::new);
    }
}
