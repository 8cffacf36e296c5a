package io.culver.sieve.delivery;

import io.culver.model.Flags;
import io.culver.model.MailboxName;
import io.culver.model.RawText;
import io.culver.model.SpecialUse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the caller does with the message. If an action has a header, that replaces the message's own
 * header, including the blank line.
 */
public sealed interface Action {

    /**
     * Stores the message: {@code keep}, also the implicit one, and {@code fileinto}. If the mailbox
     * does not exist and is not to be created, the message belongs in INBOX.
     *
     * @param isCreated whether a missing mailbox is created
     * @param use the special use that a created mailbox gets
     */
    record Store(
            MailboxName mailbox,
            boolean isCreated,
            Optional<SpecialUse> use,
            Flags flags,
            Optional<RawText> header)
            implements Action {
        /** Stores the message as it came, without flags. */
        public static Store unchanged(MailboxName mailbox) {
            return new Store(mailbox, false, Optional.empty(), Flags.NONE, Optional.empty());
        }
    }

    /** Sends the message to another address. RFC 5228 §4.2 */
    record Redirect(String address, Optional<RawText> header) implements Action {
        /**
         * The field that marks a redirected message with the address to which it had come. Fields
         * that other servers add, too, would not show a loop: mail from a former server has them.
         */
        public static final String MARK = "X-Culver-Redirected-From";
    }

    /**
     * Refuses the message.
     *
     * @param isProtocol whether it should be refused in the SMTP or LMTP session, as for {@code
     *     ereject}, rather than by a message to the sender. RFC 5429 §2.1
     */
    record Reject(String reason, boolean isProtocol) implements Action {}

    /**
     * Sends an automatic reply, unless the same sender got one with this handle within the
     * interval. RFC 5230 §4.2
     *
     * @param from the address of the reply's From field, which may have a display name
     * @param subject on one line, in Unicode
     * @param text plain text, or a whole MIME entity with its header if {@code isMime}
     */
    record Reply(
            String to,
            String from,
            String subject,
            String text,
            boolean isMime,
            String handle,
            Duration interval)
            implements Action {}

    /**
     * Sends a notification by mail. RFC 5436 §2.7
     *
     * @param recipients those of {@code to} and {@code cc} whom no earlier action notifies
     * @param from the address of its From field, which may have a display name
     * @param fields further header fields, the subject among them
     */
    record Notify(
            List<String> recipients,
            String from,
            List<String> to,
            List<String> cc,
            List<Field> fields,
            String text)
            implements Action {
        public Notify {
            recipients = List.copyOf(recipients);
            to = List.copyOf(to);
            cc = List.copyOf(cc);
            fields = List.copyOf(fields);
        }

        /** The same notification for other recipients. */
        public Notify withRecipients(List<String> others) {
            return new Notify(others, from, to, cc, fields, text);
        }

        /** A header field, whose value is in Unicode. */
        public record Field(String name, String value) {}
    }
}
