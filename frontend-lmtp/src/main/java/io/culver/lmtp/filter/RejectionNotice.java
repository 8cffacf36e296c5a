package io.culver.lmtp.filter;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.culver.lmtp.relay.AutomaticReply;
import java.util.Base64;
import java.util.List;

/** Tells a sender why the recipient refuses a message. RFC 5429 §2.2.1, RFC 8098 §3 */
final class RejectionNotice {
    private RejectionNotice() {}

    /**
     * Returns the notice.
     *
     * @param references as in {@link AutomaticReply}
     */
    static AutomaticReply of(
            String reason, String sender, String recipient, List<String> references) {
        String text =
                """
                Content-Type: multipart/report; report-type=disposition-notification; boundary=notice

                --notice
                Content-Type: text/plain; charset=utf-8
                Content-Transfer-Encoding: base64

                %s
                --notice
                Content-Type: message/disposition-notification

                Final-Recipient: rfc822;%s
                %sDisposition: automatic-action/MDN-sent-automatically; deleted

                --notice--
                """
                        .formatted(
                                Base64.getMimeEncoder().encodeToString(reason.getBytes(UTF_8)),
                                recipient,
                                references.isEmpty()
                                        ? ""
                                        : "Original-Message-ID: " + references.getLast() + "\n");
        return new AutomaticReply(
                sender, recipient, "", "Your message was refused", text, true, references);
    }
}
