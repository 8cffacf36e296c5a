package io.culver.sieve.delivery;

import io.culver.mime.ParsedMessage;
import io.culver.model.MailboxName;
import java.io.IOException;
import java.io.InputStream;

/**
 * A message that arrives for one recipient.
 *
 * @param sender the address of MAIL FROM; empty for the null reverse-path
 * @param recipient the address of RCPT TO
 * @param mailbox where {@code keep} stores the message
 */
public record Delivery(
        ParsedMessage message,
        Content content,
        String sender,
        String recipient,
        MailboxName mailbox,
        Environment environment) {

    /**
     * The octets of the message. They are read only for a header above 64 KiB, and for tests of the
     * body or its parts.
     */
    @FunctionalInterface
    public interface Content {
        InputStream open() throws IOException;
    }
}
