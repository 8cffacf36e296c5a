package io.culver.lmtp.relay;

import java.util.List;

/**
 * An automatic reply to a message. RFC 3834, RFC 5230
 *
 * @param to an address
 * @param from an address
 * @param fromName its display name, in Unicode; may be empty
 * @param subject in Unicode
 * @param text plain text, or a whole MIME entity with its header if {@code isMime}
 * @param references the ids of the message's thread, with angle brackets. The last is that of the
 *     message. Empty if the message has no id
 */
public record AutomaticReply(
        String to,
        String from,
        String fromName,
        String subject,
        String text,
        boolean isMime,
        List<String> references) {
    public AutomaticReply {
        references = List.copyOf(references);
    }
}
