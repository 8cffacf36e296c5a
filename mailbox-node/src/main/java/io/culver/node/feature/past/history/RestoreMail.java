package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.CallOrigin;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Restores mail from the past. Restored messages have new UIDs, but keep their content and email
 * id, except as in {@link SeparateEmails}. A run that is repeated, or meets another one, restores
 * nothing twice.
 *
 * <p>All methods can fail with {@code CANNOT} if the past is not kept that long or as {@link
 * NewReaders#check}, and with {@code OVER_QUOTA} or {@code LIMIT} before they change anything.
 */
public final class RestoreMail {
    private final AccountOwners owners;
    private final MessageStore metas;
    private final Duplicates duplicates;
    private final NewMailNotices notifier;
    private final RandomGenerator random;

    public RestoreMail(
            AccountOwners owners,
            MessageStore metas,
            Duplicates duplicates,
            NewMailNotices notifier,
            RandomGenerator random) {
        this.owners = owners;
        this.metas = metas;
        this.duplicates = duplicates;
        this.notifier = notifier;
        this.random = random;
    }

    /** Stores contents again, and returns their new ids by the old ones. */
    public interface Duplicates {
        Map<EmailId, EmailId> of(AccountId account, Collection<NewMessage> messages);
    }

    /** Selects deleted messages; an empty field selects all. */
    public record DeletedMessageFilter(
            Optional<MailboxName> mailbox,
            Optional<Instant> since,
            Optional<EmailId> email,
            Optional<String> messageId) {}

    /**
     * Restores the contents of one or all mailboxes at a past time into new mailboxes of the same
     * names below {@code into}. Where each user had a \Seen of their own, all get theirs. Fails
     * with {@code NO_SUCH_MAILBOX} if there was no such mailbox, or as {@link MailboxCopies}.
     *
     * <p>With all mailboxes, Sieve scripts come back, too. See {@link PastScripts}
     */
    public Recovered restore(
            AccountId account,
            Instant time,
            Optional<MailboxName> mailbox,
            MailboxName into,
            RecoveryRun run) {
        AccountOwner owner = owners.owner(account);
        AccountState then = owner.at(time);
        var copies =
                new MailboxCopies(
                        sources(then, mailbox),
                        into,
                        new MessageRestorer(owner, time, run, random),
                        duplicates);
        Recovered planned = copies.check();
        List<Request> scripts =
                mailbox.isEmpty() ? PastScripts.requests(then, owner.current(), into) : List.of();
        if (run.isPreview()) {
            return planned;
        }
        owner.executeAll(scripts);
        Origin origin =
                CallOrigin.current() instanceof Origin.Operator it
                        ? new Origin.Operator(it.by(), it.isUser(), Optional.empty(), true)
                        : CallOrigin.current();
        Recovered done = CallOrigin.during(origin, CallOrigin.consoleUser(), copies::restore);
        return notified(owner, done.with(planned.readers()), run);
    }

    /**
     * Gives one or all mailboxes the messages again that they had at a past time. Fails with {@code
     * NO_SUCH_MAILBOX} if there was no such mailbox. See {@link ReturnPlanner#of}
     */
    public Recovered restoreInPlace(
            AccountId account, Instant time, Optional<MailboxName> mailbox, RecoveryRun run) {
        AccountOwner owner = owners.owner(account);
        AccountState then = owner.at(time);
        return carryOut(
                account,
                ReturnPlanner.of(time, then, sources(then, mailbox), owner.current()),
                time,
                run);
    }

    static List<MailboxState> sources(AccountState then, Optional<MailboxName> mailbox) {
        List<MailboxState> sources =
                then.mailboxes().stream()
                        .filter(it -> mailbox.isEmpty() || mailbox.get().equals(it.name()))
                        .sorted(Comparator.comparing(MailboxState::name))
                        .toList();
        if (sources.isEmpty()) {
            throw new MailException(
                    MailError.NO_SUCH_MAILBOX, "There was no such mailbox at that time");
        }
        return sources;
    }

    /**
     * Restores deleted messages that no mailbox has any more into one mailbox, which is created if
     * necessary. They keep their flags except \Deleted.
     */
    public Recovered undelete(
            AccountId account, DeletedMessageFilter filter, MailboxName into, RecoveryRun run) {
        AccountOwner owner = owners.owner(account);
        Instant since = filter.since().orElseGet(() -> owner.kept().since());
        ExpungedMessages expunged = new ExpungedMessages(filter, since);
        AccountState now = owner.replay(filter.since(), expunged);
        EmailSet deleted = new EmailSet();
        expunged.messages().forEach(it -> deleted.add(it.email()));
        EmailSet selected = named(account, filter.messageId(), deleted.minus(EmailSet.of(now)));
        RecoveryPlan plan = new RecoveryPlan(now);
        expunged.addReaders(selected, into, plan.readers());
        plan.restore(
                into,
                () -> expunged.messages().stream().filter(it -> selected.contains(it.email())));
        var restorer = new MessageRestorer(owner, since, run, random);
        return notified(
                owner,
                new RecoveryCommits(plan, restorer, Request.RestoreMessages.Scope.ACCOUNT)
                        .carryOut(),
                run);
    }

    /** Those of the contents that have this Message-ID; all without one. */
    public EmailSet named(AccountId account, Optional<String> messageId, EmailSet emails) {
        if (messageId.isEmpty()) {
            return emails;
        }
        if (emails.size() > RetentionLimits.UNDELETED_MESSAGES) {
            throw MailboxLimit.UNDELETED_MESSAGES.refusal();
        }
        EmailSet named = new EmailSet();
        new Envelopes(metas, account)
                .withMessageId(messageId.get(), emails.highest(RetentionLimits.UNDELETED_MESSAGES))
                .forEach(named::add);
        return named;
    }

    /**
     * Makes the changes of a plan.
     *
     * @param since its deleted messages existed at this time or later
     */
    public Recovered carryOut(
            AccountId account, RecoveryPlan plan, Instant since, RecoveryRun run) {
        AccountOwner owner = owners.owner(account);
        var restorer = new MessageRestorer(owner, since, run, random);
        return notified(owner, new RecoveryCommits(plan, restorer, plan.scope()).carryOut(), run);
    }

    private Recovered notified(AccountOwner owner, Recovered recovered, RecoveryRun run) {
        if (!run.isPreview()) {
            long restored =
                    recovered.mailboxes().stream().mapToLong(Recovered.Mailbox::restored).sum();
            notifier.restored(owner.account(), restored, owner.cached().seq());
        }
        return recovered;
    }
}
