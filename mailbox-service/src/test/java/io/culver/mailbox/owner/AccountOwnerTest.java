package io.culver.mailbox.owner;

import static io.culver.mailbox.domain.Story.add;
import static io.culver.mailbox.domain.Story.remove;
import static io.culver.mailbox.domain.Story.uids;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.Story;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.Attempt;
import io.culver.model.EntryId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.OpId;
import io.culver.model.StoreResult;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.testkit.ManualClock;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class AccountOwnerTest {
    private final OwnerRig rig = new OwnerRig(1);

    private static MailError errorOf(Runnable call) {
        return assertThrows(MailException.class, call::run).error();
    }

    private static MailboxId id(AccountOwner owner, String name) {
        return owner.current().mailbox(new MailboxName(name)).orElseThrow().id();
    }

    @Test
    void refusesMissingAccounts() {
        AccountOwner owner = rig.node().owner(new AccountId(new UUID(9, 9)));

        assertEquals(MailError.NO_SUCH_ACCOUNT, errorOf(owner::current));
        assertEquals(MailError.NO_SUCH_ACCOUNT, errorOf(() -> rig.create(owner, "a")));
    }

    @Test
    void retriesGetTheSameAnswerOnEveryNode() {
        AccountOwner one = rig.owner();
        OpId op = rig.newOp();
        Answer answer = one.execute(op, Story.create("a"));

        assertEquals(answer, one.execute(op, Story.create("a")));
        assertEquals(answer, rig.owner().execute(op, Story.create("a")));
        assertEquals(MailError.ALREADY_EXISTS, errorOf(() -> rig.create(one, "a")));
    }

    /** The first attempt may have succeeded, but its answer may no longer be remembered. */
    @Test
    void refusesRetriesAfterManyChangesOnEveryNode() {
        AccountOwners node = rig.node();
        AccountOwner one = node.owner(OwnerRig.ACCOUNT);
        Request subscribe = new Request.Subscribe(new MailboxName("a"));
        Request unsubscribe = new Request.Unsubscribe(new MailboxName("a"));
        OpId op = rig.newOp();
        one.execute(op, subscribe);
        for (int i = 0; i < 600; i++) {
            one.execute(rig.newOp(), unsubscribe);
            one.execute(rig.newOp(), subscribe);
        }
        one.execute(rig.newOp(), unsubscribe);
        node.close();
        AccountOwner next = rig.owner();

        assertEquals(
                MailError.OUTCOME_UNKNOWN,
                errorOf(() -> next.execute(new Attempt(op, true), subscribe)));
        assertEquals(0, next.current().subscriptions().size());
        next.execute(rig.newOp(), subscribe);
        assertEquals(1, next.current().subscriptions().size());
    }

    /** The front end may already have retried a stale request on another node. */
    @Test
    void doesNotRetryStaleRequestsAfterALostRace() throws Exception {
        ManualClock clock = new ManualClock();
        AccountOwner other = rig.with(clock).owner();
        rig.create(other, "a");
        List<GatedLog> gates = new ArrayList<>();
        rig.withLog(log -> {
            gates.add(new GatedLog(log));
            return gates.getFirst();
        });
        AccountOwner one = rig.owner();
        one.current();
        gates.getFirst().shut();
        ConcurrentLinkedQueue<MailError> refusals = new ConcurrentLinkedQueue<>();
        Thread late =
                Thread.startVirtualThread(
                        () -> refusals.add(errorOf(() -> rig.create(one, "late"))));
        eventually(gates.getFirst()::someoneWaits);
        rig.create(other, "b");
        clock.advance(MailboxLimits.QUEUE_TIME.plusSeconds(1));
        gates.getFirst().open();
        late.join();

        assertEquals(List.of(MailError.UNAVAILABLE), List.copyOf(refusals));
        assertEquals(2, one.current().mailboxCount());
    }

    @Test
    void concurrentRequestsShareACommit() throws Exception {
        List<GatedLog> gates = new ArrayList<>();
        rig.withLog(log -> {
            gates.add(new GatedLog(log));
            return gates.getFirst();
        });
        GatedLog gate = gates.getFirst();
        AccountOwner owner = rig.owner();
        rig.create(owner, "a");
        rig.append(owner, "a", 3);
        gate.shut();
        Thread first = Thread.startVirtualThread(() -> rig.create(owner, "first"));
        eventually(gate::someoneWaits);

        OpId op = rig.newOp();
        ConcurrentLinkedQueue<Answer> answers = new ConcurrentLinkedQueue<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            threads.add(
                    Thread.startVirtualThread(
                            () -> answers.add(owner.execute(op, Story.create("b/c")))));
            threads.add(Thread.startVirtualThread(() -> rig.append(owner, "a", 1)));
        }
        eventually(() -> owner.waiting() == threads.size());
        long before = rig.meters().get("culver_owner_commit_entries").summary().count();
        gate.open();
        for (Thread it : threads) {
            it.join();
        }
        first.join();

        assertEquals(1, rig.meters().get("culver_owner_commit_entries").summary().count() - before);
        assertEquals(1, Set.copyOf(answers).size());
        assertEquals(20, answers.size());
        assertEquals(
                uids(1, 23),
                owner.cached().mailbox(id(owner, "a")).orElseThrow().messages().uids());
    }

    @Test
    void refusesRequestsThatExceedAnEntry() {
        AccountOwner owner = rig.owner();
        rig.create(owner, "a");

        assertEquals(MailError.LIMIT, errorOf(() -> rig.append(owner, "a", 20_000)));
        assertEquals(
                UidSet.EMPTY,
                owner.current().mailbox(id(owner, "a")).orElseThrow().messages().uids());
    }

    @Test
    void refusesRequestsWhenTheQueueIsFull() throws Exception {
        List<GatedLog> gates = new ArrayList<>();
        rig.withLog(log -> {
            gates.add(new GatedLog(log));
            return gates.getFirst();
        });
        AccountOwner owner = rig.owner();
        gates.getFirst().shut();
        ConcurrentLinkedQueue<MailError> refusals = new ConcurrentLinkedQueue<>();
        List<Thread> threads = new ArrayList<>();
        threads.add(subscribe(owner, 0, refusals));
        eventually(gates.getFirst()::someoneWaits); // so the queue is empty
        for (int i = 1; i <= MailboxLimits.QUEUED_REQUESTS + 50; i++) {
            threads.add(subscribe(owner, i, refusals));
        }
        eventually(() -> refusals.size() == 50);
        assertEquals(
                MailboxLimits.QUEUED_REQUESTS,
                rig.meters().get("culver_owner_waiting").gauge().value());
        gates.getFirst().open();
        for (Thread it : threads) {
            it.join();
        }

        assertEquals(Set.of(MailError.UNAVAILABLE), Set.copyOf(refusals));
        assertEquals(threads.size() - refusals.size(), owner.current().subscriptions().size());
    }

    private Thread subscribe(AccountOwner owner, int number, Collection<MailError> refusals) {
        Request request = new Request.Subscribe(new MailboxName("s" + number));
        return Thread.startVirtualThread(() -> {
            try {
                owner.execute(rig.newOp(), request);
            } catch (MailException refusal) {
                refusals.add(refusal.error());
            }
        });
    }

    @Test
    void onlyCurrentReadsChangesOfOtherNodes() {
        AccountOwner one = rig.owner();
        AccountOwner other = rig.owner();
        rig.create(one, "a");
        assertEquals(1, other.cached().mailboxCount());
        rig.create(one, "b");

        assertEquals(1, other.cached().mailboxCount());
        assertEquals(2, other.current().mailboxCount());
    }

    @Test
    void readsTheLogBeforeItAnswersThatNothingChanges() {
        AccountOwner one = rig.owner();
        AccountOwner other = rig.owner();
        rig.create(one, "a");
        rig.append(one, "a", 1);
        MailboxId a = id(one, "a");
        Request seen = new Request.StoreFlags(a, uids(1, 1), add("\\Seen"));
        one.execute(rig.newOp(), seen);
        other.execute(rig.newOp(), new Request.StoreFlags(a, uids(1, 1), remove("\\Seen")));

        StoreResult again = ((Answer.Stored) one.execute(rig.newOp(), seen)).result();

        assertEquals(uids(1, 1), again.changed());
        assertEquals(MailError.ALREADY_EXISTS, errorOf(() -> rig.create(other, "a")));
    }

    @Test
    void listenersHearEveryChangeInOrder() {
        AccountOwners node = rig.node();
        List<ModSeq> heard = new ArrayList<>();
        List<MailboxId> changed = new ArrayList<>();
        AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
        owner.current();
        var listening =
                node.listeners()
                        .listen(
                                OwnerRig.ACCOUNT,
                                (seq, mailboxes) -> {
                                    heard.add(seq);
                                    changed.addAll(mailboxes);
                                });
        rig.create(owner, "a");
        rig.create(rig.owner(), "b");
        owner.current();
        listening.close();
        rig.create(owner, "c");

        assertEquals(List.of(new ModSeq(1), new ModSeq(2)), heard);
        assertEquals(List.of(id(owner, "a"), id(owner, "b")), changed);
    }

    @Test
    void aFailingListenerDoesNotAffectTheChange() {
        AccountOwners node = rig.node();
        node.listeners()
                .listen(
                        OwnerRig.ACCOUNT,
                        (_, _) -> {
                            throw new IllegalStateException("a bug");
                        });

        rig.create(node.owner(OwnerRig.ACCOUNT), "a");

        assertEquals(1, rig.owner().current().mailboxCount());
    }

    @Test
    void anErrorEndsItsGroupAndNotTheAccount() {
        AtomicInteger errors = new AtomicInteger(1);
        rig.withLog(log ->
                new ForwardingLog(log) {
                    @Override
                    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
                        if (errors.getAndDecrement() > 0) {
                            throw new AssertionError("for once");
                        }
                        return super.append(account, expected, commit);
                    }
                });
        AccountOwner owner = rig.owner();

        assertEquals(MailError.OUTCOME_UNKNOWN, errorOf(() -> rig.create(owner, "a")));
        rig.create(owner, "a");
    }

    @Test
    void emailIdsAreNeverReused() throws Exception {
        ConcurrentLinkedQueue<Long> ids = new ConcurrentLinkedQueue<>();
        List<Thread> threads = new ArrayList<>();
        for (AccountOwner owner : List.of(rig.owner(), rig.owner())) {
            rig.create(owner, "m" + threads.size());
            for (int i = 0; i < 8; i++) {
                String name = "t" + threads.size();
                threads.add(
                        Thread.startVirtualThread(() -> {
                            for (int k = 0; k < 100; k++) {
                                ids.add(owner.newEmailIds(1).value());
                                owner.execute(
                                        rig.newOp(),
                                        k % 2 == 0
                                                ? new Request.Subscribe(new MailboxName(name))
                                                : new Request.Unsubscribe(new MailboxName(name)));
                            }
                        }));
            }
        }
        for (Thread it : threads) {
            it.join();
        }

        assertEquals(1600, ids.size());
        assertEquals(1600, Set.copyOf(ids).size());
    }

    @Test
    void messagesAreRecentUntilClaimed() {
        AccountOwner owner = rig.owner();
        rig.create(owner, "a");
        rig.append(owner, "a", 2);
        MailboxState a = owner.current().mailbox(new MailboxName("a")).orElseThrow();

        assertEquals(new Uid(1), owner.recentFrom(a.id()));
        assertEquals(new Uid(1), owner.claimRecent(a));
        assertEquals(new Uid(3), owner.recentFrom(a.id()));
        rig.append(owner, "a", 1);
        assertEquals(1, owner.current().mailbox(a.id()).orElseThrow().status(new Uid(3)).recent());
    }

    @Test
    void newMessagesAreRecentForTheFirstSessionOnly() {
        AccountOwner owner = rig.owner();
        rig.create(owner, "a");
        ModSeq before = rig.append(owner, "a", 2).modSeq();
        owner.claimRecent(owner.current().mailbox(new MailboxName("a")).orElseThrow());
        rig.append(owner, "a", 1);
        MailboxId a = id(owner, "a");
        MailboxDelta news = owner.changes().ofMailbox(a, before, ModSeq.ZERO, new Actor.Owner());

        assertEquals(news.withRecentFrom(new Uid(3)), owner.claimRecent(a, news));
        assertEquals(news.withRecentFrom(new Uid(4)), owner.claimRecent(a, news));
        assertEquals(new Uid(4), owner.recentFrom(a));
    }

    @Test
    void retriesResolveAnUnknownOutcome() {
        AtomicLong seconds = new AtomicLong(1_800_000_000);
        Clock hasty =
                new Clock() {
                    @Override
                    public ZoneId getZone() {
                        return ZoneOffset.UTC;
                    }

                    @Override
                    public Clock withZone(ZoneId zone) {
                        return this;
                    }

                    @Override
                    public Instant instant() {
                        return Instant.ofEpochSecond(seconds.incrementAndGet());
                    }
                };
        List<SilentLog> silent = new ArrayList<>();
        rig.with(hasty)
                .withLog(log -> {
                    silent.add(new SilentLog(log));
                    return silent.getFirst();
                });
        AccountOwner owner = rig.owner();
        owner.current();
        OpId op = rig.newOp();
        silent.getFirst().fallSilent();

        assertEquals(
                MailError.OUTCOME_UNKNOWN, errorOf(() -> owner.execute(op, Story.create("a"))));

        silent.getFirst().speak();
        Answer.Created found = (Answer.Created) owner.execute(op, Story.create("a"));
        assertEquals(new ModSeq(1), found.modSeq());
        assertEquals(1, owner.current().mailboxCount());
    }

    /** While it is silent, appends, but reports an unknown outcome. */
    private static final class SilentLog extends ForwardingLog {
        private volatile boolean isSilent;

        SilentLog(AccountLog log) {
            super(log);
        }

        void fallSilent() {
            isSilent = true;
        }

        void speak() {
            isSilent = false;
        }

        @Override
        public AppendOutcome append(AccountId account, Head expected, Commit commit) {
            AppendOutcome outcome = super.append(account, expected, commit);
            return isSilent ? new AppendOutcome.Unknown() : outcome;
        }
    }

    @Test
    void closingRefusesRequestsAndWritesACheckpoint() {
        AccountOwners node = rig.node();
        AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
        rig.create(owner, "a");
        node.close();

        assertEquals(MailError.UNAVAILABLE, errorOf(() -> rig.create(owner, "b")));
        assertEquals(MailError.UNAVAILABLE, errorOf(() -> node.owner(OwnerRig.ACCOUNT)));
        assertTrue(rig.log().head(OwnerRig.ACCOUNT).orElseThrow().checkpoint().isPresent());
        assertEquals(1, rig.owner().current().mailboxCount());
    }

    @Test
    void changesAndContentsReachBackIntoTheLog() {
        AccountOwners node = rig.node();
        AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
        rig.create(owner, "a");
        ModSeq before = rig.append(owner, "a", 2).modSeq();
        rig.append(owner, "a", 3);
        node.close();
        AccountOwner next = rig.owner();

        MailboxDelta delta =
                next.changes().ofMailbox(id(next, "a"), before, ModSeq.ZERO, new Actor.Owner());

        assertEquals(uids(3, 5), ((MailboxDelta.Changed) delta).appeared());
        assertEquals(3, next.changes().contentsSince(before).emails().getLongCardinality());
        assertEquals(false, next.changes().contentsSince(before).isReset());
        assertEquals(
                new MailboxDelta.Gone(),
                next.changes()
                        .ofMailbox(new MailboxId(99), before, ModSeq.ZERO, new Actor.Owner()));
    }

    /** For example, a search index may have been written before a backup was restored. */
    @Test
    void returnsNoContentsToCallersWithAnotherHistory() {
        AccountOwners node = rig.node();
        AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
        rig.create(owner, "a");
        rig.append(owner, "a", 2);
        EntryId known = rig.lastEntry();
        rig.append(owner, "a", 3);
        assertKnowsOnly(known, owner);
        node.close(); // writes a checkpoint, so that the next node has to read the log
        assertKnowsOnly(known, rig.owner());
    }

    private void assertKnowsOnly(EntryId known, AccountOwner owner) {
        ModSeq since = known.seq();
        assertEquals(
                3,
                owner.changes()
                        .contentsSince(since, known)
                        .orElseThrow()
                        .emails()
                        .getLongCardinality());
        EntryId last = rig.lastEntry();
        assertTrue(owner.changes().contentsSince(since, last).isPresent());
        var other = new EntryId(since, last.hash());
        assertEquals(Optional.empty(), owner.changes().contentsSince(since, other));
        var later = new EntryId(last.seq().next(), last.hash());
        assertEquals(Optional.empty(), owner.changes().contentsSince(since, later));
    }
}
