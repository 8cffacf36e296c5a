package io.culver.node.feature.webhook;

import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.QuotaResource;
import io.culver.model.login.LoginAlarm;
import io.culver.node.feature.webhook.domain.EventKind;
import io.culver.node.feature.webhook.feed.AccountEvent;
import io.culver.node.feature.webhook.feed.EventBatch;
import io.culver.node.frame.api.PrivateText;
import io.culver.node.frame.api.RecordWriter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An event as programs get it, in results and in calls to their address.
 *
 * @param id the same each time that the event is sent
 * @param accountId stays when the account is renamed
 * @param number orders the events of one account and source, together with {@code index}
 * @param from where a copied or moved message was
 * @param flags of an event of the kind {@code flagged}
 */
public record Event(
        String id,
        EventKind kind,
        LoginName account,
        String accountId,
        Source source,
        long number,
        long index,
        Instant time,
        Optional<Message> message,
        Optional<Place> from,
        Optional<ChangedFlags> flags,
        Optional<QuotaLevel> quota,
        Optional<Alarm> alarm) {
    /** Each has numbers of its own. */
    public enum Source {
        MAIL,
        LOGINS
    }

    /**
     * A message after the event; if it was deleted, before it. Only one that has arrived has the
     * last five fields.
     *
     * @param delivered whether an MTA brought it
     */
    public record Message(
            MailboxName mailbox,
            long uidValidity,
            long uid,
            EmailId emailId,
            long size,
            List<String> flags,
            Optional<Boolean> delivered,
            Optional<PrivateText> sender,
            Optional<PrivateText> subject,
            Optional<PrivateText> messageId,
            Optional<PrivateText> recipient) {}

    public record Place(MailboxName mailbox, long uidValidity, long uid) {}

    public record ChangedFlags(List<String> added, List<String> removed) {}

    /** In octets or messages. */
    public record QuotaLevel(QuotaResource resource, long used, long limit) {}

    /**
     * A login that looks like misuse.
     *
     * @param guesses failed attempts in the day before
     * @param failedUsers present if the address had failed for many users: at least for this many
     */
    public record Alarm(
            LoginAlarm.Kind reason,
            String address,
            Optional<String> country,
            long guesses,
            Optional<Integer> failedUsers) {}

    static List<Event> allOf(EventBatch batch) {
        return batch.events().stream()
                .map(it -> of(batch.account(), it.login(), it.event()))
                .toList();
    }

    static Event of(AccountId account, LoginName login, AccountEvent event) {
        AccountEvent.Detail detail = event.detail();
        boolean isOfLogins =
                detail instanceof AccountEvent.Alarm || detail.equals(new AccountEvent.Lost(true));
        return new Event(
                event.id(account).toString(),
                event.kind(),
                login,
                account.toString(),
                isOfLogins ? Source.LOGINS : Source.MAIL,
                event.number(),
                event.index(),
                event.time(),
                message(detail),
                detail instanceof AccountEvent.Copied(_, var from)
                        ? Optional.of(
                                new Place(
                                        from.mailbox(),
                                        from.uidValidity().value(),
                                        from.uid().value()))
                        : Optional.empty(),
                detail instanceof AccountEvent.Flagged(var after, var before)
                        ? Optional.of(
                                new ChangedFlags(
                                        names(after.flags().minus(before)),
                                        names(before.minus(after.flags()))))
                        : Optional.empty(),
                detail instanceof AccountEvent.NearlyFull(var resource, var used, var limit)
                        ? Optional.of(new QuotaLevel(resource, used, limit))
                        : Optional.empty(),
                detail instanceof AccountEvent.Alarm(var it)
                        ? Optional.of(
                                new Alarm(
                                        it.kind(),
                                        it.address().getHostAddress(),
                                        it.country(),
                                        it.guesses(),
                                        it.failedUsers()))
                        : Optional.empty());
    }

    private static Optional<Message> message(AccountEvent.Detail detail) {
        return switch (detail) {
            case AccountEvent.Arrived it -> Optional.of(message(it.message(), Optional.of(it)));
            case AccountEvent.Flagged it -> Optional.of(message(it.message(), Optional.empty()));
            case AccountEvent.Copied it -> Optional.of(message(it.message(), Optional.empty()));
            case AccountEvent.Deleted it -> Optional.of(message(it.message(), Optional.empty()));
            case AccountEvent.NearlyFull _, AccountEvent.Alarm _, AccountEvent.Lost _ ->
                    Optional.empty();
        };
    }

    private static Message message(
            AccountEvent.Message it, Optional<AccountEvent.Arrived> arrival) {
        return new Message(
                it.place().mailbox(),
                it.place().uidValidity().value(),
                it.place().uid().value(),
                it.email(),
                it.size().octets(),
                names(it.flags()),
                arrival.map(AccountEvent.Arrived::isDelivered),
                arrival.flatMap(AccountEvent.Arrived::sender).map(PrivateText::new),
                arrival.flatMap(AccountEvent.Arrived::subject).map(PrivateText::new),
                arrival.flatMap(AccountEvent.Arrived::messageId).map(PrivateText::new),
                arrival.flatMap(AccountEvent.Arrived::recipient).map(PrivateText::new));
    }

    private static List<String> names(Flags flags) {
        return flags.stream().map(Flag::name).toList();
    }

    /** A record with events as JSON, in the form of a result. */
    static String json(Record whole) {
        return RecordWriter.ofResults((_, value) -> Optional.of(value)).write(whole);
    }
}
