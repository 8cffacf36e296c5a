package io.culver.mailbox.owner;

import static io.culver.mailbox.domain.Story.uids;
import static io.culver.mailbox.owner.States.assertSame;
import static io.culver.mailbox.owner.States.rows;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.RandomRequests;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.Story;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.FaultyAccountLog;
import io.culver.mailbox.store.FaultyAccountLog.Faults;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.SnapshotStore;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.Actor;
import io.culver.model.DataSize;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxDelta;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An account is loaded as it was, and its stored size stays in proportion to its mail. */
class CheckpointTest {
    /** Counts the stored octets, and all octets that were ever written. */
    static class CountedSnapshots implements SnapshotStore {
        private final SnapshotStore snapshots;
        final Map<ObjectId, Integer> live = new ConcurrentHashMap<>();
        final AtomicLong written = new AtomicLong();

        CountedSnapshots(SnapshotStore snapshots) {
            this.snapshots = snapshots;
        }

        @Override
        public void put(AccountId account, ObjectId id, Octets object) {
            snapshots.put(account, id, object);
            live.put(id, object.size());
            written.addAndGet(object.size());
        }

        @Override
        public Octets get(AccountId account, ObjectId id) {
            return snapshots.get(account, id);
        }

        @Override
        public List<ObjectId> list(AccountId account) {
            return snapshots.list(account);
        }

        @Override
        public void delete(AccountId account, Collection<ObjectId> ids) {
            snapshots.delete(account, ids);
            ids.forEach(live::remove);
        }

        @Override
        public Duration deletionDelay() {
            return Duration.ZERO;
        }

        @Override
        public void requireRoomForCopies() {}

        long liveOctets() {
            return live.values().stream().mapToLong(it -> it).sum();
        }
    }

    private final List<CountedSnapshots> snapshots = new ArrayList<>();
    private final OwnerRig rig =
            new OwnerRig(3)
                    .withSnapshots(it -> {
                        snapshots.add(new CountedSnapshots(it));
                        return snapshots.getFirst();
                    });

    private void executeRandomRequests(AccountOwner owner, Random random, int count) {
        RandomRequests requests = new RandomRequests(random);
        for (int i = 0; i < count; i++) {
            try {
                owner.execute(rig.newOp(), requests.next(owner.cached()));
            } catch (MailException refusal) {
                assertNotEquals(MailError.CORRUPTION, refusal.error());
            }
        }
    }

    /** Rules F3, F4. */
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void loadedStateEqualsTheStateThatWasStored(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 4; i++) {
            AccountOwners node = rig.node();
            AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
            executeRandomRequests(owner, random, 400);
            AccountState before = owner.cached();
            node.close();

            assertSame(before, rig.owner().current());
        }
    }

    @Test
    @Tag("slow")
    void keepsTheLogShortAndDeletesUnusedObjects() {
        ManualClock clock = new ManualClock();
        AccountOwner owner = rig.retaining(Duration.ZERO).with(clock).owner();
        rig.create(owner, "a");
        for (int i = 0; i < 6000; i++) {
            clock.advance(Duration.ofMinutes(10));
            rig.append(owner, "a", 1);
        }
        eventually(() -> tail() <= CheckpointLimits.TAIL_ENTRIES);

        Head head = rig.log().head(OwnerRig.ACCOUNT).orElseThrow();
        long kept = head.checkpoint().orElseThrow().seq().value() - head.floor().value();
        int mostKept = CheckpointLimits.KEPT_ENTRIES + CheckpointLimits.TRIMMED_ENTRIES;
        assertTrue(kept <= mostKept && kept > 0, "kept " + kept);
        assertSame(owner.current(), rig.owner().current());
        assertTrue(snapshots.getFirst().live.size() < 60, "" + snapshots.getFirst().live.size());
        // Twice the size of 6,000 messages of 26 octets and of the remembered answers, and the
        // changes of the last two days, which are always kept.
        assertTrue(
                snapshots.getFirst().liveOctets() < 750_000,
                "" + snapshots.getFirst().liveOctets());
    }

    private long tail() {
        Head head = rig.log().head(OwnerRig.ACCOUNT).orElseThrow();
        return head.seq().value() - head.checkpoint().map(it -> it.seq().value()).orElse(0L);
    }

    @Test
    void rewritesBundlesThatAreMostlyUnused() {
        AccountOwners node = rig.node();
        AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
        rig.create(owner, "a");
        for (int i = 0; i < 20; i++) {
            rig.append(owner, "a", 1000);
        }
        node.close();
        long all = snapshots.getFirst().liveOctets();
        for (int i = 0; i < 3; i++) {
            AccountOwners next = rig.node();
            AccountOwner again = next.owner(OwnerRig.ACCOUNT);
            var a = again.current().mailbox(new MailboxName("a")).orElseThrow();
            again.execute(
                    rig.newOp(),
                    new Request.StoreFlags(a.id(), uids(1, 17_000), Story.add("k" + i)));
            next.close();
        }

        assertTrue(snapshots.getFirst().liveOctets() < 3 * all);
        assertEquals(20_000, rows(rig.owner().current().mailboxes().iterator().next()).size());
    }

    @Test
    void buildsOnTheCheckpointOfAnotherNode() {
        AccountOwners one = rig.node();
        AccountOwners other = rig.node();
        rig.create(one.owner(OwnerRig.ACCOUNT), "a");
        rig.append(one.owner(OwnerRig.ACCOUNT), "a", 10);
        rig.append(other.owner(OwnerRig.ACCOUNT), "a", 10);
        one.owner(OwnerRig.ACCOUNT).current();
        AccountState state = other.owner(OwnerRig.ACCOUNT).current();
        one.close();
        other.close();
        other = rig.node();
        rig.append(other.owner(OwnerRig.ACCOUNT), "a", 1);
        other.close();

        assertEquals(20, state.mailboxes().iterator().next().messages().count());
        AccountState now = rig.owner().current();
        assertEquals(21, now.mailboxes().iterator().next().messages().count());
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2})
    void faultsWhileInstallingLoseNothing(long seed) {
        FaultyAccountLog[] faulty = new FaultyAccountLog[1];
        rig.withLog(log -> faulty[0] = new FaultyAccountLog(log, new Random(seed), Faults.NONE));
        Random random = new Random(seed);
        for (int i = 0; i < 6; i++) {
            faulty[0].setFaults(new Faults(0.05, 0.2, 0.2, 0));
            AccountOwners node = rig.node();
            AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
            executeRandomRequests(owner, random, 150);
            AccountState before = owner.current();
            node.close();
            faulty[0].heal();
            assertSame(before, rig.owner().current());
        }
    }

    /**
     * The store did not report that a checkpoint was installed, and another node has replaced it
     * since.
     */
    @Test
    void keepsObjectsThatTheNextCheckpointReuses() {
        List<Runnable> meanwhile = new ArrayList<>();
        rig.withLog(it ->
                new ForwardingLog(it) {
                    @Override
                    public boolean install(
                            AccountId account,
                            Optional<Checkpoint> previous,
                            Checkpoint next,
                            ModSeq floor) {
                        boolean isInstalled = super.install(account, previous, next, floor);
                        if (meanwhile.isEmpty()) {
                            return isInstalled;
                        }
                        meanwhile.removeFirst().run();
                        return false;
                    }
                });
        AccountOwners slow = rig.node();
        rig.create(slow.owner(OwnerRig.ACCOUNT), "a");
        rig.append(slow.owner(OwnerRig.ACCOUNT), "a", 5);
        meanwhile.add(() -> {
            AccountOwners faster = rig.node();
            rig.append(faster.owner(OwnerRig.ACCOUNT), "a", 1);
            faster.close();
        });
        slow.close();

        assertEquals(List.of(), meanwhile);
        assertEquals(6, rig.owner().current().mailboxes().iterator().next().messages().count());
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }

    @Test
    void evictedAccountsAreLoadedAgain() {
        AccountOwners node = rig.node(DataSize.ofKibibytes(1));
        for (int i = 0; i < 5; i++) {
            AccountId account = new AccountId(new UUID(2, i));
            rig.log().create(account, Head.EMPTY);
            rig.create(node.owner(account), "a");
        }
        for (int i = 0; i < 5; i++) {
            AccountOwner owner = node.owner(new AccountId(new UUID(2, i)));
            assertEquals(1, owner.current().mailboxCount());
        }
    }

    @Test
    void returnsAllMessagesIfTheChangesWereTrimmed() {
        AccountOwner owner = rig.owner();
        rig.create(owner, "a");
        int enough =
                CheckpointLimits.KEPT_ENTRIES
                        + CheckpointLimits.TRIMMED_ENTRIES
                        + 2 * CheckpointLimits.TAIL_ENTRIES;
        for (int i = 0; i < enough; i++) {
            rig.append(owner, "a", 1);
        }
        eventually(() -> rig.log().head(OwnerRig.ACCOUNT).orElseThrow().floor().value() > 10);
        AccountOwner next = rig.owner();
        var a = next.current().mailboxes().iterator().next();

        assertTrue(
                next.changes().ofMailbox(a.id(), new ModSeq(5), ModSeq.ZERO, new Actor.Owner())
                        instanceof MailboxDelta.Reset,
                "the log does not reach back");
        assertTrue(next.changes().contentsSince(new ModSeq(5)).isReset());
        assertEquals(
                a.messages().count(),
                next.changes().contentsSince(new ModSeq(5)).emails().getLongCardinality());
    }

    @Test
    void loadsTheNewCheckpointIfTheOldOneWasReplaced() {
        ManualClock clock = new ManualClock();
        rig.retaining(Duration.ZERO).with(clock);
        AccountOwners node = rig.node();
        rig.create(node.owner(OwnerRig.ACCOUNT), "a");
        node.close();
        Checkpoint first =
                rig.log().head(OwnerRig.ACCOUNT).orElseThrow().checkpoint().orElseThrow();
        List<Runnable> beforeRoot = new ArrayList<>();
        rig.withSnapshots(it ->
                new SnapshotStore() {
                    @Override
                    public void put(AccountId account, ObjectId id, Octets object) {
                        it.put(account, id, object);
                    }

                    @Override
                    public Octets get(AccountId account, ObjectId id) {
                        if (id.equals(first.root()) && !beforeRoot.isEmpty()) {
                            beforeRoot.removeFirst().run();
                        }
                        return it.get(account, id);
                    }

                    @Override
                    public List<ObjectId> list(AccountId account) {
                        return it.list(account);
                    }

                    @Override
                    public void delete(AccountId account, Collection<ObjectId> ids) {
                        it.delete(account, ids);
                    }

                    @Override
                    public Duration deletionDelay() {
                        return Duration.ZERO;
                    }

                    @Override
                    public void requireRoomForCopies() {}
                });
        beforeRoot.add(() -> {
            for (int i = 0; i < 6; i++) {
                clock.advance(Duration.ofDays(3));
                AccountOwners faster = rig.node();
                var _ = faster.owner(OwnerRig.ACCOUNT).cached();
                rig.append(faster.owner(OwnerRig.ACCOUNT), "a", 1);
                faster.close();
            }
        });

        assertEquals(6, rig.owner().current().mailboxes().iterator().next().messages().count());
    }
}
