package io.culver.model.email;

import io.culver.model.DataSize;
import java.io.InputStream;

/** The MTA that takes what users send. */
@FunctionalInterface
public interface SubmissionRelay {
    /**
     * Sends to all recipients, or to none. Fails with a {@link SetError} if the MTA refuses for
     * good, with {@code UNAVAILABLE} if it may accept the mail later, and with {@code
     * OUTCOME_UNKNOWN} if it has not confirmed a whole message.
     */
    void submit(MailEnvelope envelope, InputStream message, DataSize size, boolean hasUtf8Header);
}
