package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.PastSeen;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.model.Actor;
import io.culver.model.AppendResult;
import io.culver.model.Attempt;
import io.culver.model.FlagChange;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.SpecialUse;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Makes the changes that bring mail back, in batches that fit into one entry each. The contents of
 * restored messages must still be stored.
 */
final class MessageRestorer {
    private final AccountOwner owner;
    private final Instant since;
    private final RecoveryRun run;
    private final RandomGenerator random;
    private long done;
    private long total;

    /**
     * Changes this account.
     *
     * @param since the messages existed at this time or later
     */
    MessageRestorer(AccountOwner owner, Instant since, RecoveryRun run, RandomGenerator random) {
        this.owner = owner;
        this.since = since;
        this.run = run;
        this.random = random;
    }

    AccountOwner owner() {
        return owner;
    }

    RecoveryRun run() {
        return run;
    }

    /** Sets the number of messages that will be restored or moved. */
    void expect(long messages) {
        total = messages;
    }

    private void advance(long messages) {
        run.progress().done(done, total);
        done += messages;
    }

    /** Creates a mailbox unless it exists. */
    void create(MailboxName mailbox, Optional<SpecialUse> use) {
        try {
            if (owner.current().mailbox(mailbox).isEmpty()) {
                var _ = execute(new Request.CreateMailbox(mailbox, use));
            }
        } catch (MailException refusal) {
            if (refusal.error() != MailError.ALREADY_EXISTS) {
                throw refusal;
            }
        }
    }

    /**
     * Appends messages, except those that somebody else restores meanwhile. Returns their UIDs.
     *
     * @param planned the last change that the choice of the messages took into account
     */
    UidSet restore(
            MailboxName mailbox,
            Stream<NewMessage> messages,
            ModSeq planned,
            Request.RestoreMessages.Scope scope) {
        UidSet.Builder uids = UidSet.builder();
        messages.gather(Gatherers.windowFixed(RetentionLimits.RESTORED_AT_ONCE))
                .forEach(batch -> {
                    advance(batch.size());
                    append(new Request.RestoreMessages(mailbox, batch, planned, scope))
                            .forEach(it -> uids.addAll(it.uids()));
                });
        return uids.build();
    }

    /**
     * As {@link #restore}, for a new mailbox that all runs fill in the same order. It may get one
     * content several times.
     */
    UidSet fill(
            MailboxName mailbox,
            Stream<NewMessage> messages,
            ModSeq planned,
            SeparateEmails emails) {
        UidSet.Builder uids = UidSet.builder();
        var known = new AtomicReference<>(planned);
        messages.gather(Gatherers.windowFixed(RetentionLimits.RESTORED_AT_ONCE))
                .forEach(batch -> {
                    advance(batch.size());
                    var scope = Request.RestoreMessages.Scope.LIKE_IN_MAILBOX;
                    var request =
                            new Request.RestoreMessages(
                                    mailbox, emails.of(batch), known.get(), scope);
                    for (var it : append(request)) {
                        uids.addAll(it.uids());
                        known.set(it.modSeq());
                    }
                });
        return uids.build();
    }

    /** Halves the batch if it is too large for one entry, as messages with many flags can be. */
    private List<AppendResult> append(Request.RestoreMessages request) {
        owner.kept().requireContents(since);
        List<NewMessage> messages = request.messages();
        try {
            return execute(request) instanceof Answer.Appended(var result)
                    ? List.of(result)
                    : List.of();
        } catch (MailException refusal) {
            if (refusal.error() != MailError.LIMIT || messages.size() == 1) {
                throw refusal;
            }
            int half = messages.size() / 2;
            List<AppendResult> all =
                    new ArrayList<>(append(request.with(messages.subList(0, half))));
            all.addAll(append(request.with(messages.subList(half, messages.size()))));
            return all;
        }
    }

    /** Gives all users their own \Seen of the restored messages again. */
    void restoreSeen(MailboxName mailbox, PastSeen seen, UidSet restored) {
        var _ = execute(PastSeen.setting(mailbox, true));
        MailboxId id = owner.current().requireMailbox(mailbox).id();
        seen.differences(owner.account(), restored)
                .forEach(
                        it -> mark(it.user(), new Request.RestoreSeen(id, it.uids(), it.isSeen())));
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

    void mark(MailboxId mailbox, UidSet uids, FlagChange change) {
        for (UidSet batch : batches(uids)) {
            advance(0);
            var _ = execute(new Request.StoreFlags(mailbox, batch, change));
        }
    }

    /** Returns the number of messages that were still in the source. */
    long move(MailboxId source, UidSet uids, MailboxName target) {
        long moved = 0;
        for (UidSet batch : batches(uids)) {
            advance(batch.size());
            var request = new Request.MoveMessages(source, batch, target);
            moved +=
                    owner.execute(Attempt.first(newOp()), request, Answer.Copied.class)
                            .result()
                            .sourceUids()
                            .size();
        }
        return moved;
    }

    /** Returns the number of expunged messages. */
    long removeCopies(MailboxId mailbox, UidSet uids) {
        return expunge(uids, it -> new Request.RemoveCopies(mailbox, it));
    }

    /** Likewise, whether or not they have copies. */
    long remove(MailboxState mailbox, UidSet uids) {
        return expunge(
                uids, it -> new Request.RemoveMessages(mailbox.id(), mailbox.uidValidity(), it));
    }

    private long expunge(UidSet uids, Function<UidSet, Request> requests) {
        long removed = 0;
        for (UidSet batch : batches(uids)) {
            advance(0);
            Request request = requests.apply(batch);
            removed +=
                    owner.execute(Attempt.first(newOp()), request, Answer.Expunged.class)
                            .result()
                            .expunged()
                            .size();
        }
        return removed;
    }

    private static List<UidSet> batches(UidSet uids) {
        List<UidSet> batches = new ArrayList<>();
        for (Iterator<Uid> all = uids.iterator(); all.hasNext(); ) {
            UidSet.Builder batch = UidSet.builder();
            for (int i = 0; i < RetentionLimits.RESTORED_AT_ONCE && all.hasNext(); i++) {
                batch.add(all.next());
            }
            batches.add(batch.build());
        }
        return batches;
    }

    Answer execute(Request request) {
        return owner.execute(newOp(), request);
    }

    private OpId newOp() {
        return new OpId(new UUID(random.nextLong(), random.nextLong()));
    }
}
