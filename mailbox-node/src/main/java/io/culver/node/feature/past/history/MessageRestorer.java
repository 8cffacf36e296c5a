package io.culver.node.feature.past.history;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.PastSeen;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.Request.RestoreMessages;
import io.culver.mailbox.domain.Request.RestoreMessages.Scope;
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

    /** The progress in messages: those of the batches that have begun, and those of all. */
    private long begun;

    private long total;

    /**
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

    Instant since() {
        return since;
    }

    RecoveryRun run() {
        return run;
    }

    /** Sets the number of messages that will be restored or moved. */
    void expect(long messages) {
        total = messages;
    }

    /**
     * Reports the progress so far.
     *
     * @param messages the size of the next batch; zero unless it restores or moves messages
     */
    private void beginBatch(long messages) {
        run.progress().done(begun, total);
        begun += messages;
    }

    /** Creates a mailbox unless it exists. */
    void create(MailboxName mailbox, Optional<SpecialUse> use) {
        try {
            if (owner.current().mailbox(mailbox).isEmpty()) {
                execute(new Request.CreateMailbox(mailbox, use));
            }
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.ALREADY_EXISTS);
        }
    }

    /**
     * Appends messages, except those that another run restores meanwhile. Returns the new UIDs.
     *
     * @param planned the account's last change when the messages were chosen
     */
    UidSet restore(MailboxName mailbox, Stream<NewMessage> messages, ModSeq planned, Scope scope) {
        UidSet.Builder uids = UidSet.builder();
        batches(messages)
                .forEach(batch -> {
                    beginBatch(batch.size());
                    for (AppendResult it :
                            append(new RestoreMessages(mailbox, batch, planned, scope))) {
                        uids.addAll(it.uids());
                    }
                });
        return uids.build();
    }

    /**
     * As {@link #restore}, for a new mailbox that every run fills in the same order. The mailbox
     * may get the same content twice, so a batch must not take earlier batches for another run's
     * work: {@code planned} advances with each of them.
     */
    UidSet fill(
            MailboxName mailbox,
            Stream<NewMessage> messages,
            ModSeq planned,
            SeparateEmails emails) {
        UidSet.Builder uids = UidSet.builder();
        var lastOwnChange = new AtomicReference<>(planned);
        batches(messages)
                .forEach(batch -> {
                    beginBatch(batch.size());
                    var request =
                            new RestoreMessages(
                                    mailbox,
                                    emails.of(batch),
                                    lastOwnChange.get(),
                                    Scope.LIKE_IN_MAILBOX);
                    for (AppendResult it : append(request)) {
                        uids.addAll(it.uids());
                        lastOwnChange.set(it.modSeq());
                    }
                });
        return uids.build();
    }

    /** Halves the batch if it is too large for one entry, as messages with many flags can be. */
    private List<AppendResult> append(RestoreMessages request) {
        owner.kept().requireContents(since);
        List<NewMessage> messages = request.messages();
        try {
            return owner.execute(OpId.random(random), request)
                            instanceof Answer.Appended(var result)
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

    /** Makes \Seen a flag of each user in the mailbox, and restores what each had seen. */
    void restoreSeen(MailboxName mailbox, PastSeen seen, UidSet restored) {
        execute(PastSeen.setting(mailbox, true));
        MailboxId id = owner.current().requireMailbox(mailbox).id();
        seen.differences(owner.account(), restored)
                .forEach(it ->
                        setSeen(it.user(), new Request.RestoreSeen(id, it.uids(), it.isSeen())));
    }

    /** Halves the request if it is too large for one entry. */
    private void setSeen(Actor user, Request.RestoreSeen request) {
        try {
            owner.execute(Attempt.first(OpId.random(random)), user, request);
        } catch (MailException refusal) {
            if (refusal.error() != MailError.LIMIT || request.uids().size() == 1) {
                throw refusal;
            }
            UidSet half = request.uids().highest(request.uids().size() / 2);
            UidSet rest = request.uids().minus(half);
            setSeen(user, new Request.RestoreSeen(request.mailbox(), half, request.isSeen()));
            setSeen(user, new Request.RestoreSeen(request.mailbox(), rest, request.isSeen()));
        }
    }

    void changeFlags(MailboxId mailbox, UidSet uids, FlagChange change) {
        for (UidSet batch : batches(uids)) {
            beginBatch(0);
            execute(new Request.StoreFlags(mailbox, batch, change));
        }
    }

    /** Returns the number of messages that were still in the source. */
    long move(MailboxId source, UidSet uids, MailboxName target) {
        long moved = 0;
        for (UidSet batch : batches(uids)) {
            beginBatch(batch.size());
            var request = new Request.MoveMessages(source, batch, target);
            moved += execute(request, Answer.Copied.class).result().sourceUids().size();
        }
        return moved;
    }

    /** Expunges those of the messages that have another copy, and returns their number. */
    long removeCopies(MailboxId mailbox, UidSet uids) {
        return expunge(uids, it -> new Request.RemoveCopies(mailbox, it));
    }

    /** Expunges messages, whether or not they have copies, and returns their number. */
    long remove(MailboxState mailbox, UidSet uids) {
        return expunge(
                uids, it -> new Request.RemoveMessages(mailbox.id(), mailbox.uidValidity(), it));
    }

    private long expunge(UidSet uids, Function<UidSet, Request> requests) {
        long removed = 0;
        for (UidSet batch : batches(uids)) {
            beginBatch(0);
            Request request = requests.apply(batch);
            removed += execute(request, Answer.Expunged.class).result().expunged().size();
        }
        return removed;
    }

    private static Stream<List<NewMessage>> batches(Stream<NewMessage> messages) {
        return messages.gather(Gatherers.windowFixed(RetentionLimits.RESTORED_AT_ONCE));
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

    void execute(Request request) {
        owner.execute(OpId.random(random), request);
    }

    private <A extends Answer> A execute(Request request, Class<A> answer) {
        return owner.execute(Attempt.first(OpId.random(random)), request, answer);
    }
}
