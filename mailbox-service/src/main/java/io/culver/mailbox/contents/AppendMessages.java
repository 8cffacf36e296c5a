package io.culver.mailbox.contents;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Permissions;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.AccountUse;
import io.culver.model.Actor;
import io.culver.model.AppendResult;
import io.culver.model.Attempt;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.Right;
import io.culver.model.Uid;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * APPEND and REPLACE: uploads contents and then adds the messages to a mailbox in one change. RFC
 * 9051 §6.3.12, RFC 8508
 */
public final class AppendMessages {
    private final AccountOwners owners;
    private final Upload.Services services;

    /**
     * @param marksAttachments whether new mail gets {@code $HasAttachment}
     */
    public AppendMessages(
            AccountOwners owners,
            Store store,
            NewMailNotices notifier,
            Clock clock,
            RandomGenerator random,
            Executor threads,
            boolean marksAttachments) {
        this.owners = owners;
        services =
                new Upload.Services(
                        owners, store, notifier, clock, random, threads, marksAttachments);
    }

    /** Begins an APPEND of the account's own user. */
    public Upload begin(AccountId account, Attempt attempt, MailboxName mailbox) {
        return begin(AccountUse.own(account), attempt, mailbox);
    }

    /** Begins an APPEND. Fails with {@code NO_SUCH_TARGET} if the mailbox does not exist. */
    public Upload begin(AccountUse use, Attempt attempt, MailboxName mailbox) {
        return begin(
                use,
                attempt,
                mailbox,
                (all, digest) -> new Request.AppendMessages(mailbox, all, digest));
    }

    /**
     * Begins the delivery of mail that came for an address with a detail. It goes to the mailbox
     * whose name is the detail, or else to {@code otherwise}.
     */
    public Upload beginDelivery(
            AccountId account, Attempt attempt, String detail, MailboxName otherwise) {
        AccountOwner owner = owners.owner(account);
        MailboxName mailbox =
                DetailMailbox.find(owner.cachedOutline(), detail)
                        .or(() -> DetailMailbox.find(owner.currentOutline(), detail))
                        .orElse(otherwise);
        return begin(account, attempt, mailbox);
    }

    /** Begins an upload to INBOX for a filter. Fails with {@code PERMISSION_DENIED} for a guest. */
    public Upload beginForFilter(
            AccountUse use, Attempt attempt, Request.AppendMessages.Kind kind) {
        if (!(use.actor() instanceof Actor.Owner)) {
            throw new MailException(MailError.PERMISSION_DENIED, "Only a filter can store this");
        }
        return begin(
                use,
                attempt,
                MailboxName.INBOX,
                (all, digest) -> new Request.AppendMessages(MailboxName.INBOX, all, digest, kind));
    }

    /**
     * Begins an upload that ends with {@link Upload#store}, for a caller who lists the messages.
     */
    public Upload beginContents(AccountId account, EmailId first, int count) {
        Upload upload = beginContent(AccountUse.own(account));
        upload.useEmailIds(first, count);
        return upload;
    }

    /** The same with new email ids. A guest must have the right to add mail to some mailbox. */
    public Upload beginContent(AccountUse use) {
        if (use.actor() instanceof Actor.Guest) {
            new Permissions(owners.owner(use.account()).current(), use.actor())
                    .requireAnywhere(Right.INSERT);
        }
        return new Upload(
                services,
                use,
                Attempt.first(new OpId(new UUID(0, 0))),
                (_, _) -> {
                    throw new IllegalStateException("the upload has no mailbox");
                });
    }

    /** Begins a REPLACE. Fails with {@code NO_SUCH_TARGET} if the target does not exist. */
    public Upload beginReplace(
            AccountUse use, Attempt attempt, MailboxId mailbox, Uid uid, MailboxName target) {
        return begin(
                use,
                attempt,
                target,
                (all, digest) ->
                        new Request.ReplaceMessage(mailbox, uid, target, single(all), digest));
    }

    /**
     * Settles the outcome of an append whose caller got no response. Empty if it was not done; it
     * can then never succeed, as its operation id is used up for another change. Fails with {@code
     * INVALID} if the id named another operation; {@code OUTCOME_UNKNOWN} if the account may have
     * forgotten it.
     */
    public Optional<AppendResult> settle(AccountUse use, OpId op) {
        AccountOwner owner = owners.owner(use.account());
        if (use.actor() instanceof Actor.Guest) {
            new Permissions(owner.current(), use.actor()).requireAnywhere(Right.INSERT);
        }
        Attempt attempt = new Attempt(op, true);
        Answer answer = owner.execute(attempt, new Request.ReserveEmailIds(1));
        if (answer instanceof Answer.Reserved) {
            return Optional.empty();
        }
        if (answer instanceof Answer.Appended(var result)) {
            return Optional.of(result);
        }
        throw new MailException(MailError.INVALID, "The operation id is not that of an append");
    }

    private static NewMessage single(List<NewMessage> messages) {
        if (messages.size() > 1) {
            throw new MailException(MailError.INVALID, "REPLACE takes a single message");
        }
        return messages.getFirst();
    }

    private Upload begin(
            AccountUse use, Attempt attempt, MailboxName mailbox, Upload.RequestFactory request) {
        AccountOwner owner = owners.owner(use.account());
        try {
            new Permissions(owner.cachedOutline(), use.actor()).requireTarget(mailbox);
        } catch (MailException _) {
            new Permissions(owner.currentOutline(), use.actor()).requireTarget(mailbox);
        }
        return new Upload(services, use, attempt, request);
    }
}
