package io.culver.mailbox.owner;

import io.culver.mailbox.codec.EntryCodec;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.Decider;
import io.culver.mailbox.domain.Decision;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.OpWindow;
import io.culver.mailbox.domain.OpenCommit;
import io.culver.mailbox.domain.OriginRecord;
import io.culver.mailbox.domain.RecentChanges;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.OpId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A group of decided requests: the entry and answer of each were computed from the state that
 * results from the requests before it. Nothing is committed yet, so callers get their answers only
 * from {@link #answerAll}.
 *
 * <p>Invariants, some of which {@link #commit} checks:
 *
 * <ul>
 *   <li>{@code state}, {@code history} and {@code hash} are those after the last of {@code
 *       entries}.
 *   <li>The entries have the sequence numbers {@code base.seq() + 1} to {@code state.seq()}.
 *   <li>There is one answer for each decided request.
 * </ul>
 */
final class DecidedGroup {
    private final LoadedAccount base;
    private final Instant time;
    private final AccountId account;
    private final OwnerEnvironment environment;
    private final List<Runnable> answers = new ArrayList<>();
    private final List<Octets> entries = new ArrayList<>();
    private final List<LogReceiver.Decided> steps = new ArrayList<>();

    private AccountState state;
    private RecentChanges history;
    private EntryHash hash;
    private int octets;

    private DecidedGroup(AccountId account, LoadedAccount base, OwnerEnvironment environment) {
        this.account = account;
        this.base = base;
        this.time = environment.clock().instant();
        this.environment = environment;
        this.state = base.state();
        this.history = base.history();
        this.hash = base.head().predecessor(account);
    }

    /** Decides the requests in order, as many as fit into one commit. */
    static DecidedGroup of(
            AccountId account,
            LoadedAccount base,
            List<PendingRequest> requests,
            OwnerEnvironment environment) {
        DecidedGroup group = new DecidedGroup(account, base, environment);
        for (PendingRequest it : requests) {
            if (!group.decide(it)) {
                break;
            }
        }
        return group;
    }

    /** Returns false if the request does not fit into the commit any more. */
    private boolean decide(PendingRequest pending) {
        if (pending.request() instanceof Request.Planned && !entries.isEmpty()) {
            return false; // a plan may need a whole commit
        }
        try {
            pending.requireClaim();
            Answer answer = add(pending, pending.attempt(), pending.request(), pending.request());
            if (pending.request() instanceof Request.Planned it) {
                var open = new Planning(pending);
                open.atomically(() -> it.plan().accept(open));
            }
            answers.add(() -> pending.answer(answer));
        } catch (MailException refusal) {
            answers.add(() -> pending.fail(refusal));
        } catch (OpenCommit.Full _) {
            if (!entries.isEmpty()) {
                return false;
            }
            answers.add(() -> pending.fail(MailboxLimit.COMMIT_OCTETS.refusal()));
        }
        return true;
    }

    /** Decides a request. Its entry has the digest of {@code remembered}. */
    private Answer add(
            PendingRequest pending, Attempt attempt, Request request, Request remembered) {
        Decision decision =
                Decider.decide(
                        state,
                        history,
                        attempt,
                        time,
                        pending.actor(),
                        request,
                        () -> environment.standardQuota(account));
        return add(pending, attempt.op(), decision, remembered);
    }

    private Answer add(PendingRequest pending, OpId op, Decision decision, Request remembered) {
        return switch (decision) {
            case Decision.Write(var change) ->
                    write(new Entry(op, remembered, time, pending.actor(), change), pending);
            case Decision.Nothing(var answer) -> answer;
            case Decision.Refuse(var refusal) -> throw refusal;
        };
    }

    /** The first entry of a plan has its operation id; the others get new ones. */
    private final class Planning implements OpenCommit {
        private final PendingRequest pending;
        private final Optional<Answer> earlier;

        Planning(PendingRequest pending) {
            this.pending = pending;
            earlier = state.window().of(pending.attempt().op()).map(OpWindow.Remembered::answer);
        }

        @Override
        public AccountState state() {
            return state;
        }

        @Override
        public EntryHash hash() {
            return hash;
        }

        @Override
        public RecentChanges history() {
            return history;
        }

        @Override
        public Optional<Answer> earlier() {
            return earlier;
        }

        @Override
        public Answer add(Request request) {
            OpId op =
                    entries.isEmpty() && earlier.isEmpty()
                            ? pending.attempt().op()
                            : new OpId(environment.newId());
            Answer answer =
                    DecidedGroup.this.add(pending, Attempt.first(op), request, pending.request());
            if (earlier.isPresent() && !entries.isEmpty()) {
                throw new MailException(
                        MailError.OUTCOME_UNKNOWN,
                        "The account has changed since the first attempt");
            }
            return answer;
        }

        @Override
        public Answer addRescued(Request request) {
            Decision decision = Decider.decideRescued(state, history, time, request);
            return DecidedGroup.this.add(
                    pending, new OpId(environment.newId()), decision, pending.request());
        }

        @Override
        public void atomically(Runnable work) {
            AccountState stateBefore = state;
            RecentChanges historyBefore = history;
            EntryHash hashBefore = hash;
            int octetsBefore = octets;
            int count = entries.size();
            try {
                work.run();
            } catch (RuntimeException failure) {
                state = stateBefore;
                history = historyBefore;
                hash = hashBefore;
                octets = octetsBefore;
                entries.subList(count, entries.size()).clear();
                steps.subList(count, steps.size()).clear();
                throw failure;
            }
        }
    }

    private Answer write(Entry plain, PendingRequest pending) {
        Change change = plain.change();
        environment.largest().require(account, state, change);
        EntryCodec.Linked linked = linked(plain, pending);
        Entry entry = linked.entry();
        Octets stored = EntryCodec.encode(linked);
        // New messages can be added in batches, but a client cannot avoid the gaps of a mailbox.
        int most =
                change.contents().isEmpty()
                        ? MailboxLimits.ENTRY_OCTETS
                        : MailboxLimits.COMMIT_OCTETS;
        if (stored.size() > most) {
            throw MailboxLimit.COMMIT_OCTETS.refusal();
        }
        if ((!entries.isEmpty() && octets + stored.size() > MailboxLimits.COMMIT_OCTETS)
                || entries.size() == MailboxLimits.COMMIT_ENTRIES) {
            throw new OpenCommit.Full();
        }
        ModSeq seq = state.seq().next();
        AccountState before = state;
        var step =
                new LogReceiver.Decided(
                        before,
                        change,
                        pending.origin(),
                        state.apply(entry, seq),
                        entry,
                        pending.consoleUser(),
                        pending.login(),
                        pending.downloaded());
        environment.receiver().check(account, step);
        state = step.after();
        steps.add(step);
        history =
                history.plus(
                        new RecentChanges.Committed(
                                seq,
                                entry.op(),
                                entry.actor(),
                                change,
                                stored.size(),
                                hash,
                                OriginRecord.in(entry)));
        hash = EntryHash.of(stored);
        octets += stored.size();
        entries.add(stored);
        return change.answer(seq);
    }

    /** The entry refers to a recent record of its origin, or else has a new one. */
    private EntryCodec.Linked linked(Entry entry, PendingRequest pending) {
        ModSeq checkpoint = base.head().checkpoint().map(Checkpoint::seq).orElse(ModSeq.ZERO);
        int distance = history.distanceTo(pending.origin(), time, checkpoint);
        return new EntryCodec.Linked(
                distance == 0 ? entry.with(pending.origin()) : entry, hash, distance);
    }

    /** The number of decided requests, counted from the first one. */
    int decided() {
        return answers.size();
    }

    /** The entries, for the {@link LogReceiver}. */
    List<LogReceiver.Decided> steps() {
        return steps;
    }

    /** Whether no request needs an entry. */
    boolean changesNothing() {
        return entries.isEmpty();
    }

    /**
     * The commit with the entries. The answers are valid if it is appended to the account's head.
     */
    Commit commit(CommitId id) {
        if (state.seq().value() != base.seq().value() + entries.size()
                || !history.reachesBackTo(base.seq())) {
            throw new IllegalStateException("entries do not lead to the state that was decided");
        }
        return new Commit(id, entries, hash);
    }

    /** The account before the commit. */
    LoadedAccount base() {
        return base;
    }

    /** The mailboxes that the commit changes. */
    Set<MailboxId> changedMailboxes() {
        Set<MailboxId> changed = new HashSet<>();
        steps.forEach(it -> changed.addAll(it.change().mailboxes()));
        return changed;
    }

    /**
     * The account after the commit.
     *
     * @param before the account at the same entry as {@link #base}, maybe with a newer checkpoint
     */
    LoadedAccount after(LoadedAccount before, Commit commit) {
        return before.followedBy(state, history, commit, octets);
    }

    /** The whole account after a commit that was decided on its outline. */
    LoadedAccount appliedTo(LoadedAccount before, Commit commit) {
        AccountState after = before.state();
        for (LogReceiver.Decided it : steps) {
            after = after.apply(it.entry(), after.seq().next());
        }
        return before.advance(after, history.changesAfter(base.seq()), commit.id(), commit.hash());
    }

    /** Answers all decided requests. To be called once the answers are certain to be valid. */
    void answerAll() {
        answers.forEach(Runnable::run);
    }
}
