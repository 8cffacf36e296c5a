package io.culver.lmtp.relay;

import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.email.MailEnvelope;
import io.culver.model.email.SetError;
import io.culver.model.email.SubmissionRelay;
import io.culver.runtime.probe.SlowCalls;
import java.io.InputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;

/** Sends the mail of users by SMTP, each message on a connection of its own. */
public record SmtpSubmission(RelayServer server, SlowCalls slowCalls) implements SubmissionRelay {
    /** For each reply of the MTA before the message: a user waits. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Override
    public void submit(
            MailEnvelope envelope, InputStream message, DataSize size, boolean hasUtf8Header) {
        try (var smtp = new SmtpConnection(server, PATIENCE, SmtpConnection.LAST_DOT)) {
            smtp.open(slowCalls);
            // RFC 1870 §4
            String most = Objects.requireNonNullElse(smtp.getExtensionParameter("SIZE"), "");
            if (most.matches("[1-9][0-9]{0,17}") && size.octets() > Long.parseLong(most)) {
                throw new SetError(
                        "tooLarge",
                        "The relay takes no message of this size",
                        List.of(),
                        Long.parseLong(most));
            }
            smtp.from(envelope.sender(), envelope.recipients(), true, hasUtf8Header);
            SequencedMap<String, String> refused = new LinkedHashMap<>();
            for (String it : envelope.recipients()) {
                try {
                    smtp.to(it);
                } catch (MailException failure) {
                    refused.put(
                            it,
                            smtp.hasDeferredRecipient()
                                    ? "A later attempt may succeed. " + failure.getMessage()
                                    : reason(failure));
                }
            }
            if (!refused.isEmpty()) {
                throw new SetError(
                        "invalidRecipients",
                        refused.sequencedValues().getFirst(),
                        List.copyOf(refused.keySet()),
                        0);
            }
            smtp.finish(message);
        } catch (MailException failure) {
            throw new SetError("forbiddenToSend", reason(failure));
        }
    }

    /** Throws a failure that may pass. */
    private static String reason(MailException failure) {
        failure.rethrowUnless(MailError.CANNOT);
        return String.valueOf(failure.getMessage());
    }
}
