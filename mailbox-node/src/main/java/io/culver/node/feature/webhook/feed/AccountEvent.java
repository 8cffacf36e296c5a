package io.culver.node.feature.webhook.feed;

import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.MailboxName;
import io.culver.model.QuotaResource;
import io.culver.model.Uid;
import io.culver.model.UidValidity;
import io.culver.model.login.LoginAlarm;
import io.culver.node.feature.webhook.domain.EventKind;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;

/**
 * Something that happened in an account.
 *
 * @param number of the entry in the log; of an alarm, its own number
 * @param index orders the events of one entry
 */
public record AccountEvent(EventKind kind, long number, long index, Instant time, Detail detail) {
    /** What differs between the kinds. */
    public sealed interface Detail {}

    /** Where a message is. */
    public record Place(MailboxName mailbox, UidValidity uidValidity, Uid uid) {}

    /** A message after the event; if it was deleted, before it. */
    public record Message(Place place, EmailId email, DataSize size, Flags flags) {}

    /**
     * A new message.
     *
     * @param isDelivered whether an MTA brought it
     * @param sender the first address of its From field
     * @param recipient the address for which the MTA delivered it
     */
    public record Arrived(
            Message message,
            boolean isDelivered,
            Optional<String> sender,
            Optional<String> subject,
            Optional<String> messageId,
            Optional<String> recipient)
            implements Detail {
        /** The event as the log has it, before the message's header is read. */
        static Arrived withoutHeader(Message message, boolean isDelivered) {
            Optional<String> unread = Optional.empty();
            return new Arrived(message, isDelivered, unread, unread, unread, unread);
        }
    }

    public record Flagged(Message message, Flags before) implements Detail {}

    /** A copy or a move. */
    public record Copied(Message message, Place from) implements Detail {}

    public record Deleted(Message message) implements Detail {}

    public record NearlyFull(QuotaResource resource, long used, long limit) implements Detail {}

    public record Alarm(LoginAlarm alarm) implements Detail {}

    /** The events up to this one's number are gone: alarms, or those of the log. */
    public record Lost(boolean areAlarms) implements Detail {}

    /** Events were lost up to this number. The time is that of the first one after them. */
    static AccountEvent lost(long number, Instant time, boolean areAlarms) {
        return new AccountEvent(EventKind.LOST, number, 0, time, new Lost(areAlarms));
    }

    /**
     * The same whenever the event is read. It includes the time, as numbers are given again after a
     * backup is restored.
     */
    public UUID id(AccountId account) {
        String identity =
                account + " " + kind + " " + number + " " + index + " " + time.toEpochMilli();
        return UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.US_ASCII));
    }

    AccountEvent with(Detail other) {
        return new AccountEvent(kind, number, index, time, other);
    }

    /** With the precision that the log has. */
    AccountEvent asStored() {
        return new AccountEvent(kind, number, index, time.truncatedTo(ChronoUnit.MILLIS), detail);
    }
}
