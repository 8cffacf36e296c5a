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
import java.util.Optional;
import java.util.regex.Pattern;

/** Makes the message that a redirect sends. RFC 5228 §4.2 */
final class ForwardedMessage {
    /** The next server adds a Return-Path of its own. RFC 5321 §4.4 */
    private static final Pattern RETURN_PATH = Pattern.compile("(?imd)^Return-Path:.*\n");

    private ForwardedMessage() {}

    /**
     * Fails with {@code CANNOT} if this recipient has redirected the message before.
     *
     * @param original the header with which the message begins
     * @param edited replaces it
     */
    static Relay.Forward of(
            Arrival mail, String address, byte[] original, Optional<RawText> edited) {
        if (HeaderBlock.of(original)
                .all(Action.Redirect.MARK)
                .map(field -> new String(field.value().toBytes(), UTF_8))
                .anyMatch(mail.address()::equalsIgnoreCase)) {
            throw new MailException(
                    MailError.CANNOT, "The message was redirected before, and has come back");
        }
        String mark = Action.Redirect.MARK + ": " + mail.address() + "\r\n";
        String fields =
                edited.map(RawText::octets).orElseGet(() -> new String(original, ISO_8859_1));
        String header =
                new String(mark.getBytes(UTF_8), ISO_8859_1)
                        + RETURN_PATH.matcher(fields).replaceFirst("");
        return new Relay.Forward(
                mail.sender(),
                address,
                new EditedContent(header.getBytes(ISO_8859_1), original.length, mail.message()),
                mail.isUtf8() && header.chars().anyMatch(c -> c >= 0x80));
    }
}
