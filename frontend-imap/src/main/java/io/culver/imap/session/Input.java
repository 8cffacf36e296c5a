package io.culver.imap.session;

import io.culver.imap.protocol.Signature;
import io.culver.imap.protocol.Status;
import io.culver.imap.store.Account;
import io.culver.imap.wire.Frame;
import io.culver.model.login.Identity;
import io.culver.model.login.SessionEndReason;
import java.util.Optional;

/** Something that happens to a connection, and that its {@link InputHandler} handles. */
public sealed interface Input {

    /** The client can be greeted. */
    record Connected() implements Input {}

    /**
     * A complete line with its literals: a command, or the line that the current command expects.
     *
     * @param usesNumbers whether the command takes message numbers, as FETCH does, but not UID
     *     FETCH
     * @param changesTransport whether framing waits until this is answered, as what follows may be
     *     compressed or encrypted
     */
    record Line(Frame frame, boolean usesNumbers, boolean changesTransport) implements Input {}

    /** The client waits for a continuation request to send a literal. RFC 9051 §4.3 */
    record LiteralAnnounced() implements Input {}

    /**
     * Framing has rejected a command.
     *
     * @param tag the tag of the command, if it has one
     * @param command empty if the line does not begin with a known one
     * @param isLast whether the connection must end
     */
    record Rejected(
            Optional<String> tag, Optional<Signature> command, Status status, boolean isLast)
            implements Input {}

    /** The TLS handshake after STARTTLS is complete. */
    record Encrypted() implements Input {}

    /** The account has changed; {@link AccountWatch#takeLatest} returns the latest change. */
    record Changed() implements Input {}

    /** Postponed announcements are due: they were to be retried, or coalesced. */
    record AnnouncementDue() implements Input {}

    /** The end of a pause that the session requested. */
    record Resumed() implements Input {}

    /** There are too many unauthenticated connections, and this is the oldest. */
    record CrowdedOut() implements Input {}

    /** The user has too many connections, and this one has been silent longest. */
    record Displaced() implements Input {}

    /** It is time to send a response to a silent client. */
    record Heartbeat() implements Input {}

    /** The client has been silent for too long. */
    record TimedOut() implements Input {}

    /** The login of this account must end, if it is still that of the session. */
    record LoginEnded(Account account, SessionEndReason reason) implements Input {
        /** Tokens expire all day, so their end interrupts no command but IDLE. */
        public boolean awaitsCommand() {
            return reason == SessionEndReason.EXPIRED
                    && account.identity().credential().equals(Identity.TOKEN);
        }
    }

    /** The server is shutting down. */
    record Draining() implements Input {}

    record Disconnected() implements Input {}
}
