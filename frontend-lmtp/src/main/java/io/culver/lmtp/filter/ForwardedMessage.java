package io.culver.lmtp.filter;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.store.Arrival;
import io.culver.lmtp.store.EditedContent;
import io.culver.mime.HeaderBlock;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.RawText;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.language.MailAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Makes the message that a redirect sends. RFC 5228 §4.2 */
final class ForwardedMessage {
    /** The next server adds a Return-Path of its own. RFC 5321 §4.4 */
    private static final Pattern RETURN_PATH = Pattern.compile("(?imd)^Return-Path:.*\n");

    private static final Pattern AUTO_REPLIED = Pattern.compile("(?i)auto-replied");

    /** Octets of a bounce that are searched for the header of the returned message. */
    private static final int BOUNCE_OCTETS_MAX = 256 * 1024;

    private ForwardedMessage() {}

    /**
     * Fails with {@code CANNOT} if this recipient has redirected the message before, or if it is
     * the bounce of such a message, which the next hop would refuse as well.
     *
     * @param original the header with which the message begins
     * @param edited replaces it
     */
    static Relay.Forward of(
            Arrival mail,
            String address,
            byte[] original,
            Optional<RawText> edited,
            RedirectSender sender) {
        if (redirectedBy(original).stream().anyMatch(mail.address()::equalsIgnoreCase)) {
            throw new MailException(
                    MailError.CANNOT, "The message was redirected before, and has come back");
        }
        String mark = Action.Redirect.MARK + ": " + mail.address() + "\r\n";
        if (mail.sender().isEmpty()
                && !(sender instanceof RedirectSender.Original)
                && quotes(mail, mark)) {
            throw new MailException(
                    MailError.CANNOT,
                    "The message reports that a redirected one was not delivered");
        }
        String fields =
                edited.map(RawText::octets).orElseGet(() -> new String(original, ISO_8859_1));
        String header =
                new String(mark.getBytes(UTF_8), ISO_8859_1)
                        + RETURN_PATH.matcher(fields).replaceFirst("");
        return new Relay.Forward(
                sender(mail, address, original, sender),
                address,
                new EditedContent(header.getBytes(ISO_8859_1), original.length, mail.message()),
                mail.isUtf8() && header.chars().anyMatch(c -> c >= 0x80));
    }

    private static boolean quotes(Arrival mail, String mark) {
        try (InputStream octets = mail.message().open()) {
            return new String(octets.readNBytes(BOUNCE_OCTETS_MAX), UTF_8).contains(mark);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String sender(
            Arrival mail, String target, byte[] header, RedirectSender setting) {
        return switch (setting) {
            case RedirectSender.Original() -> mail.sender();
            case RedirectSender.OfRecipient() ->
                    mayLoop(mail, target, header) ? "" : mail.address();
            case RedirectSender.Fixed(String address) ->
                    mayLoop(mail, target, header) ? "" : address;
        };
    }

    /**
     * Whether the message may be a program's response to a redirected one. With a new sender, it
     * would get another response, and so on. RFC 3834 §2
     */
    private static boolean mayLoop(Arrival mail, String target, byte[] header) {
        return mail.sender().isEmpty()
                || MailAddress.isSame(mail.sender(), target)
                || HeaderBlock.of(header, "Auto-Submitted")
                        .all("Auto-Submitted")
                        .anyMatch(
                                field -> AUTO_REPLIED.matcher(field.value().octets()).lookingAt());
    }

    /** The addresses whose filters have redirected the message with this header. */
    static List<String> redirectedBy(byte[] header) {
        return HeaderBlock.of(header)
                .all(Action.Redirect.MARK)
                .map(field -> new String(field.value().toBytes(), UTF_8))
                .toList();
    }
}
