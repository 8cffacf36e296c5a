package io.culver.lmtp.relay;

import io.culver.lmtp.store.Content;
import io.culver.model.MailError;
import io.culver.model.MailException;

/**
 * Sends mail, by an MTA. Methods fail with {@code CANNOT} if the MTA refuses for good, with {@code
 * UNAVAILABLE} if it may accept the mail later, and with {@code OUTCOME_UNKNOWN} if it did not
 * confirm a whole message. The text of a failure has the MTA's reply.
 */
@FunctionalInterface
public interface Relay {
    /** Stands for a relay where none is configured. */
    Relay NONE =
            () -> {
                throw new MailException(
                        MailError.CANNOT, "No relay is configured: culver.lmtp.relay");
            };

    Connection connect();

    /**
     * A message for another address.
     *
     * @param sender the address for bounces; empty for none
     * @param hasUtf8Header whether it came with SMTPUTF8, and its header is not in ASCII
     */
    record Forward(String sender, String recipient, Content message, boolean hasUtf8Header) {}

    /** A connection to the MTA, for one thread. */
    interface Connection extends AutoCloseable {
        /** Checks that the MTA accepts sender and recipient. Sends nothing of the message. */
        void offer(Forward mail);

        void forward(Forward mail);

        void reply(AutomaticReply reply);

        @Override
        void close();
    }
}
