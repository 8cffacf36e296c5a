package io.culver.imap.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.imap.protocol.Reply;
import io.culver.imap.protocol.Responder;
import io.culver.model.Optionals;
import java.util.Base64;
import java.util.Optional;

/** The client's response to a challenge: {@code authenticate = … *(CRLF base64)} RFC 9051 §9 */
@FunctionalInterface
interface SaslResponse extends Reply.Continuation {

    /** Handles the response, which is still in base64. */
    Reply handle(String base64, Responder out);

    @Override
    default Reply resume(String line, Responder out) {
        if (line.equals("*")) {
            cancel();
            return Reply.bad("Authentication cancelled");
        }
        return handle(line, out);
    }

    @Override
    default boolean announcesChanges() {
        return false;
    }

    /** Sends a challenge and waits for the response. */
    static Reply to(String challenge, SaslResponse response) {
        String text = Base64.getEncoder().encodeToString(challenge.getBytes(UTF_8));
        return new Reply.Continued(text, response);
    }

    /** Empty if the text is not canonical base64. */
    static Optional<byte[]> decode(String base64) {
        return Optionals.ifValid(() -> Base64.getDecoder().decode(base64))
                .filter(octets -> Base64.getEncoder().encodeToString(octets).equals(base64));
    }
}
