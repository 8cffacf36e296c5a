package io.culver.node.feature.past.history;

import io.culver.accounts.directory.Groups;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.PastVisitor;
import io.culver.mailbox.store.MessageStore;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Answers questions about the past of an account, and changes nothing. Calls fail with {@code
 * CANNOT} if the past is not kept that long.
 */
public final class AccountPast {
    private final AccountOwners owners;
    private final MessageStore metas;
    private final Groups groups;

    public AccountPast(AccountOwners owners, MessageStore metas, Groups groups) {
        this.owners = owners;
        this.metas = metas;
        this.groups = groups;
    }

    /** A mailbox at a past time and now. It exists at one of both times at least. */
    public record ThenAndNow(Optional<MailboxState> then, Optional<MailboxState> now) {
        public MailboxName name() {
            return then.or(() -> now).orElseThrow().name();
        }
    }

    /** The story of a message, and the mailboxes that have it now. */
    public record Told(MessageStory story, List<MailboxName> mailboxes) {}

    /** All mailboxes by name. One that was deleted is compared with its namesake. */
    public List<ThenAndNow> compare(AccountId account, Instant time) {
        AccountOwner owner = owners.owner(account);
        AccountState then = owner.at(time);
        AccountState now = owner.current();
        List<ThenAndNow> all = new ArrayList<>();
        Set<MailboxId> matched = new HashSet<>();
        for (MailboxState past : then.mailboxes()) {
            Optional<MailboxState> present =
                    now.mailbox(past.id())
                            .or(() ->
                                    now.mailbox(past.name())
                                            .filter(it -> then.mailbox(it.id()).isEmpty()));
            present.ifPresent(it -> matched.add(it.id()));
            all.add(new ThenAndNow(Optional.of(past), present));
        }
        now.mailboxes().stream()
                .filter(it -> !matched.contains(it.id()))
                .forEach(it -> all.add(new ThenAndNow(Optional.empty(), Optional.of(it))));
        all.sort(Comparator.comparing(ThenAndNow::name));
        return all;
    }

    /**
     * The messages of a mailbox, the one with the highest UID first. Can fail with {@code
     * NO_SUCH_MAILBOX}.
     *
     * @param time absent: now
     */
    public Stream<NewMessage> messages(
            AccountId account, MailboxName mailbox, Optional<Instant> time) {
        AccountOwner owner = owners.owner(account);
        AccountState then = time.map(owner::at).orElseGet(owner::current);
        return RestoreMail.sources(then, Optional.of(mailbox))
                .getFirst()
                .messages()
                .all()
                .reversed()
                .stream()
                .flatMap(it -> NewMessage.all(List.of(it)).reversed().stream());
    }

    public Envelopes envelopes(AccountId account) {
        return new Envelopes(metas, account);
    }

    /**
     * What each device has changed, the latest first.
     *
     * @param since absent: within the retention
     */
    public List<DeviceActivity.Device> activity(AccountId account, Optional<Instant> since) {
        AccountOwner owner = owners.owner(account);
        var activity =
                new DeviceActivity(
                        since.orElseGet(() -> owner.kept().since()),
                        new Authors(owner.current(), groups));
        owner.replay(since, activity);
        return activity.devices();
    }

    /** The stories of those of these contents that the retained past knows. */
    public List<Told> stories(AccountId account, List<EmailId> emails) {
        AccountOwner owner = owners.owner(account);
        var authors = new Authors(owner.current(), groups);
        List<MessageStory> stories =
                emails.stream().map(it -> new MessageStory(it, authors)).toList();
        AccountState now =
                owner.replay(
                        Optional.empty(),
                        (before, seq, entry) ->
                                stories.stream().allMatch(it -> it.visit(before, seq, entry)));
        return stories.stream()
                .map(it -> new Told(it, it.mailboxes(now)))
                .filter(it -> !it.story().events().isEmpty())
                .toList();
    }

    /**
     * The contents with this Message-ID in the retained past, oldest first. Fails with {@code
     * LIMIT} if the newest messages have none, and others were not searched.
     */
    public List<EmailId> withMessageId(AccountId account, String messageId) {
        EmailSet all = contents(account);
        List<EmailId> found =
                envelopes(account)
                        .withMessageId(messageId, all.highest(PastLimits.SEARCHED_MESSAGES));
        if (found.isEmpty() && all.size() > PastLimits.SEARCHED_MESSAGES) {
            throw new MailException(
                    MailError.LIMIT,
                    "None of the newest %s messages has this Message-ID; give the EMAILID of an older one"
                            .formatted(PastLimits.SEARCHED_MESSAGES));
        }
        return found.subList(0, Math.min(found.size(), PastLimits.STORIES)).reversed();
    }

    /**
     * Passes on the envelopes of the newest contents in the retained past, until the receiver
     * returns false. Returns whether it got all.
     */
    public boolean search(AccountId account, BiPredicate<EmailId, Envelope> receiver) {
        EmailSet all = contents(account);
        return envelopes(account).readWhile(all.highest(PastLimits.SEARCHED_MESSAGES), receiver)
                && all.size() <= PastLimits.SEARCHED_MESSAGES;
    }

    /** All contents that the account had in its retained past. */
    private EmailSet contents(AccountId account) {
        EmailSet all = new EmailSet();
        var isFirst = new AtomicBoolean(true);
        PastVisitor collector =
                (before, _, entry) -> {
                    if (isFirst.getAndSet(false)) {
                        all.addAll(EmailSet.of(before));
                    }
                    entry.change().contents().forEach(it -> all.add(it.email()));
                    return true;
                };
        all.addAll(EmailSet.of(owners.owner(account).replay(Optional.empty(), collector)));
        return all;
    }
}
