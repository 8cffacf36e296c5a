package io.culver.mailbox.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.PastSeen;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.FlagChange;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.MessageMeta;
import io.culver.model.RawText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Restores mail from the past. Restored messages have new UIDs, but keep their content and email
 * id. Existing messages are not changed.
 */
public final class RestoreMail {
    private final AccountOwners owners;
    private final MessageStore metas;
    private final NewMailNotices notifier;
    private final RandomGenerator random;

    public RestoreMail(
            AccountOwners owners,
            MessageStore metas,
            NewMailNotices notifier,
            RandomGenerator random) {
        this.owners = owners;
        this.metas = metas;
        this.notifier = notifier;
        this.random = random;
    }

    /** A mailbox with the number of messages that were restored to it. */
    public record Restored(MailboxName mailbox, long messages) {}

    /** Selects deleted messages; an empty field selects all. */
    public record DeletedMessageFilter(
            Optional<MailboxName> mailbox,
            Optional<Instant> since,
            Optional<EmailId> email,
            Optional<String> messageId) {}

    /**
     * Restores the contents of one or all mailboxes at a past time into new mailboxes of the same
     * names below {@code into}, one mailbox after the other. Where each user had a \Seen of their
     * own, all get theirs. Fails with {@code CANNOT} if the past is not kept that long; {@code
     * NO_SUCH_MAILBOX} if there was no such mailbox; {@code ALREADY_EXISTS} if one of the new
     * mailboxes exists; {@code OVER_QUOTA}; {@code LIMIT}.
     *
     * <p>With all mailboxes, Sieve scripts come back, too. See {@link PastScripts}
     */
    public List<Restored> restore(
            AccountId account, Instant time, Optional<MailboxName> mailbox, MailboxName into) {
        AccountOwner owner = owners.owner(account);
        AccountState then = owner.at(time);
        List<MailboxState> sources =
                then.mailboxes().stream()
                        .filter(it -> mailbox.isEmpty() || mailbox.get().equals(it.name()))
                        .sorted(Comparator.comparing(MailboxState::name))
                        .toList();
        if (sources.isEmpty()) {
            throw new MailException(
                    MailError.NO_SUCH_MAILBOX, "There was no such mailbox at that time");
        }
        Map<MailboxName, List<NewMessage>> targets = new LinkedHashMap<>();
        for (MailboxState it : sources) {
            Messages messages = PastSeen.of(it).map(PastSeen::usual).orElse(it.messages());
            targets.put(below(into, it.name()), NewMessage.all(messages));
        }
        MessageRestorer restorer = new MessageRestorer(owner, time, random);
        restorer.requireFree(targets.keySet());
        restorer.requireRoom(targets);
        if (mailbox.isEmpty()) {
            owner.executeAll(PastScripts.requests(then, owner.current(), into));
        }
        List<Restored> restored = new ArrayList<>();
        for (MailboxState it : sources) {
            MailboxName name = below(into, it.name());
            List<NewMessage> messages = targets.getOrDefault(name, List.of());
            restorer.restore(name, messages, PastSeen.of(it));
            restored.add(new Restored(name, messages.size()));
        }
        long messages = restored.stream().mapToLong(Restored::messages).sum();
        notifier.restored(account, messages, owner.cached().seq());
        return restored;
    }

    private static MailboxName below(MailboxName into, MailboxName name) {
        try {
            return new MailboxName(into.value() + MailboxName.SEPARATOR + name.value());
        } catch (IllegalArgumentException _) {
            throw MailboxLimit.MAILBOX_NAME.refusal();
        }
    }

    /**
     * Restores deleted messages that no mailbox has any more into one mailbox, which is created if
     * necessary. They keep their flags except \Deleted, which would expunge them again. Repeating
     * the call restores nothing twice. Can fail with {@code CANNOT}; {@code OVER_QUOTA}; {@code
     * LIMIT}, also for too many messages.
     */
    public Restored undelete(AccountId account, DeletedMessageFilter filter, MailboxName into) {
        AccountOwner owner = owners.owner(account);
        Instant since = filter.since().orElseGet(owner::keptSince);
        ExpungedMessages expunged = new ExpungedMessages(filter, since);
        AccountState now = owner.replay(filter.since(), expunged);
        var present = NewContents.of(now);
        List<NewMessage> deleted =
                expunged.messages().stream()
                        .filter(it -> !present.contains(it.email().value()))
                        .toList();
        List<NewMessage> selected =
                filter.messageId().map(id -> named(account, id, deleted)).orElse(deleted);
        List<NewMessage> messages = selected.stream().map(RestoreMail::undeleted).toList();
        if (!messages.isEmpty()) {
            MessageRestorer restorer = new MessageRestorer(owner, since, random);
            restorer.requireRoom(Map.of(into, messages));
            restorer.restore(into, messages);
            notifier.restored(account, messages.size(), owner.cached().seq());
        }
        return new Restored(into, messages.size());
    }

    private static NewMessage undeleted(NewMessage message) {
        var without = new FlagChange.Remove(Flags.of(Flag.DELETED));
        return message.withFlags(without.applyTo(message.flags()));
    }

    /** The messages with this Message-ID, with or without angle brackets. */
    private List<NewMessage> named(AccountId account, String messageId, List<NewMessage> messages) {
        Predicate<MessageMeta> hasIt =
                it ->
                        it.envelope()
                                .messageId()
                                .map(RawText::toString)
                                .map(RestoreMail::bare)
                                .equals(Optional.of(bare(messageId)));
        List<NewMessage> named = new ArrayList<>();
        for (int from = 0; from < messages.size(); ) {
            List<NewMessage> batch =
                    messages.subList(
                            from, Math.min(from + MailboxLimits.METAS_PER_READ, messages.size()));
            var page = metas.get(account, batch.stream().map(NewMessage::email).toList());
            for (NewMessage it : batch.subList(0, page.covered())) {
                var meta = page.found().get(it.email());
                if (meta != null && hasIt.test(meta.decode())) {
                    named.add(it);
                }
            }
            from += page.covered();
        }
        return named;
    }

    private static String bare(String messageId) {
        String text = messageId.strip();
        return text.startsWith("<") && text.endsWith(">")
                ? text.substring(1, text.length() - 1)
                : text;
    }
}
