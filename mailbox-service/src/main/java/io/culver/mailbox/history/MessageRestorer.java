package io.culver.mailbox.history;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.PastSeen;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.OpId;
import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import io.culver.model.UidSet;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Adds messages from the past to mailboxes. Their contents must still be stored. */
final class MessageRestorer {
    private final AccountOwner owner;
    private final Instant since;
    private final RandomGenerator random;

    /**
     * Restores messages of this account.
     *
     * @param since the messages existed at this time or later
     */
    MessageRestorer(AccountOwner owner, Instant since, RandomGenerator random) {
        this.since = since;
        this.owner = owner;
        this.random = random;
    }

    /** Refuses with {@code ALREADY_EXISTS} if one of the mailboxes exists. */
    void requireFree(Collection<MailboxName> names) {
        AccountState now = owner.current();
        for (MailboxName it : names) {
            if (now.mailbox(it).isPresent()) {
                throw new MailException(
                        MailError.ALREADY_EXISTS,
                        "Mailbox " + it + " already exists: choose another folder");
            }
        }
    }

    /**
     * Checks the limits before anything is changed. Can fail with {@code OVER_QUOTA} or {@code
     * LIMIT}.
     */
    void requireRoom(Map<MailboxName, List<NewMessage>> targets) {
        Quota quota = owner.quota();
        List<NewMessage> messages = targets.values().stream().flatMap(Collection::stream).toList();
        long mailboxes = missing(targets.keySet());
        if (mailboxes > MailboxLimits.MAILBOXES - held(quota, QuotaResource.MAILBOX)) {
            throw MailboxLimit.MAILBOXES.refusal();
        }
        requireRoom(quota, QuotaResource.MAILBOX, mailboxes);
        requireRoom(quota, QuotaResource.MESSAGE, messages.size());
        requireRoom(
                quota,
                QuotaResource.STORAGE,
                messages.stream().mapToLong(it -> it.size().octets()).sum());
    }

    /** The number of mailboxes to create, including missing parents. */
    private long missing(Collection<MailboxName> names) {
        AccountState now = owner.current();
        Set<MailboxName> missing = new HashSet<>();
        for (MailboxName name : names) {
            for (var it = Optional.of(name); it.isPresent(); it = it.get().parent()) {
                if (now.mailbox(it.get()).isEmpty()) {
                    missing.add(it.get());
                }
            }
        }
        return missing.size();
    }

    private static void requireRoom(Quota quota, QuotaResource resource, long more) {
        long held = held(quota, resource);
        if (quota.limits().of(resource).filter(it -> more > it - held).isPresent()) {
            throw MailboxLimit.QUOTA.refusal();
        }
    }

    private static long held(Quota quota, QuotaResource resource) {
        return quota.usage().getOrDefault(resource, 0L);
    }

    /**
     * Creates a mailbox with these messages.
     *
     * @param seen if each user had a \Seen of their own
     */
    void restore(MailboxName mailbox, List<NewMessage> messages, Optional<PastSeen> seen) {
        create(mailbox);
        execute(PastSeen.setting(mailbox, false)); // it may be inherited
        UidSet restored = restore(mailbox, messages);
        if (seen.isPresent()) {
            execute(PastSeen.setting(mailbox, true));
            MailboxId id = owner.current().requireMailbox(mailbox).id();
            seen.get()
                    .differences(owner.account(), restored)
                    .forEach(it ->
                            mark(it.user(), new Request.RestoreSeen(id, it.uids(), it.isSeen())));
        }
    }

    private void create(MailboxName mailbox) {
        if (owner.current().mailbox(mailbox).isEmpty()) {
            execute(new Request.CreateMailbox(mailbox, Optional.empty()));
        }
    }

    /** Halves the request if it is too large for one entry. */
    private void mark(Actor user, Request.RestoreSeen request) {
        try {
            var _ = owner.execute(Attempt.first(newOp()), user, request);
        } catch (MailException refusal) {
            if (refusal.error() != MailError.LIMIT || request.uids().size() == 1) {
                throw refusal;
            }
            UidSet half = request.uids().highest(request.uids().size() / 2);
            UidSet rest = request.uids().minus(half);
            mark(user, new Request.RestoreSeen(request.mailbox(), half, request.isSeen()));
            mark(user, new Request.RestoreSeen(request.mailbox(), rest, request.isSeen()));
        }
    }

    /**
     * Adds the messages to a mailbox, which is created if it does not exist, in as few changes as
     * possible. Returns their UIDs.
     */
    UidSet restore(MailboxName mailbox, List<NewMessage> messages) {
        create(mailbox);
        UidSet.Builder uids = UidSet.builder();
        for (int from = 0; from < messages.size(); from += RetentionLimits.RESTORED_AT_ONCE) {
            int end = Math.min(from + RetentionLimits.RESTORED_AT_ONCE, messages.size());
            append(mailbox, messages.subList(from, end), uids);
        }
        return uids.build();
    }

    /** Halves the batch if it is too large for one entry, as messages with many flags can be. */
    private void append(MailboxName mailbox, List<NewMessage> messages, UidSet.Builder uids) {
        owner.requireStillKept(since);
        try {
            var request = new Request.AppendMessages(mailbox, messages);
            uids.addAll(
                    owner.execute(Attempt.first(newOp()), request, Answer.Appended.class)
                            .result()
                            .uids());
        } catch (MailException refusal) {
            if (refusal.error() != MailError.LIMIT || messages.size() == 1) {
                throw refusal;
            }
            append(mailbox, messages.subList(0, messages.size() / 2), uids);
            append(mailbox, messages.subList(messages.size() / 2, messages.size()), uids);
        }
    }

    private void execute(Request request) {
        var _ = owner.execute(newOp(), request);
    }

    private OpId newOp() {
        return new OpId(new UUID(random.nextLong(), random.nextLong()));
    }
}
