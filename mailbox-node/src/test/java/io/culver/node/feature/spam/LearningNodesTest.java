package io.culver.node.feature.spam;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.LogPositions.Receiver;
import io.culver.mailbox.store.LogPositions.Stored;
import io.culver.mailbox.store.ReplacedPort;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Lessons survive races between nodes, and failures of the store. */
class LearningNodesTest {
    private final JunkRig rig = new JunkRig(MemoryStore.open());

    @AfterEach
    void stop() {
        rig.close();
    }

    private Stored row() {
        return rig.store.positions().find(Receiver.SPAM_FILTER, rig.account).orElseThrow();
    }

    @Test
    void aLessonThatArrivesLateIsFollowedByTheLaterOnesAgain() {
        var begun = new Semaphore(0);
        var allowed = new Semaphore(0);
        var isFirst = new AtomicBoolean(true);
        rig.filter.gate =
                _ -> {
                    if (isFirst.getAndSet(false)) {
                        begun.release();
                        allowed.acquireUninterruptibly();
                    }
                };
        JunkRig.Node slow = rig.node();
        slow.append("INBOX", "one");
        slow.move("INBOX", "Junk");
        begun.acquireUninterruptibly();
        rig.node().move("Junk", "INBOX");
        eventually(rig::hasNoPosition);
        int before = rig.filter.lessons().size();

        allowed.release();

        eventually(() -> rig.filter.lessons().size() >= before + 2 && rig.hasNoPosition());
        assertEquals(
                List.of("spam one", "ham one"), rig.filter.lessons().subList(before, before + 2));
    }

    @Test
    void aPositionStaysWhileItsCommitIsUnderWay() {
        JunkRig.Node other = rig.node();
        other.append("INBOX", "one");
        var log =
                new ForwardingLog(rig.store.accountLog()) {
                    @Override
                    public AppendOutcome append(AccountId account, Head expected, Commit commit) {
                        UUID turn = row().turn();
                        other.learning.resume(account, LogPositions.Receiver.SPAM_FILTER.number());
                        eventually(() -> !row().turn().equals(turn));
                        return super.append(account, expected, commit);
                    }
                };
        rig.new Node(ReplacedPort.in(rig.store, log), rig.store.positions(), rig.filter, Peers.NONE)
                .move("INBOX", "Junk");

        other.listAfter(ReceiverLimits.BETWEEN_LISTINGS);

        eventually(rig::hasNoPosition);
        assertEquals(List.of("spam one"), rig.filter.lessons());
    }

    @Test
    void aMoveIsRefusedIfItsPositionIsNotStored() {
        var losing = new FailingPositions(rig.store.positions());
        JunkRig.Node node = rig.new Node(rig.store, losing, rig.filter, Peers.NONE);
        node.append("INBOX", "one");

        MailException refusal = assertThrows(MailException.class, () -> node.move("INBOX", "Junk"));

        assertEquals(MailError.UNAVAILABLE, refusal.error());
        assertEquals(ReceiverLimits.LOST_RACES, losing.swaps.get());
        assertEquals(1, node.mailbox("INBOX").messages().count());
        node.move("INBOX", "Trash"); // needs no position
    }

    @Test
    void anAccountIsListedAgainAfterTheStoreHasFailed() {
        JunkRig.Node first = rig.unstartedNode();
        first.append("INBOX", "one");
        first.move("INBOX", "Junk");
        var failures = new AtomicInteger();
        var log =
                new ForwardingLog(rig.store.accountLog()) {
                    @Override
                    public Optional<Head> head(AccountId account) {
                        if (failures.incrementAndGet() <= ReceiverLimits.STORE_ATTEMPTS) {
                            throw new MailException(MailError.UNAVAILABLE, "No answer");
                        }
                        return super.head(account);
                    }
                };
        JunkRig.Node node =
                rig
                        .new Node(
                                ReplacedPort.in(rig.store, log),
                                rig.store.positions(),
                                rig.filter,
                                Peers.NONE)
                        .start();
        eventually(() ->
                failures.get() > 0
                        && node.meters.get("culver_spam_waiting_accounts").gauge().value() == 0);
        assertEquals(List.of(), rig.filter.lessons());

        node.listAfter(ReceiverLimits.BETWEEN_LISTINGS);

        eventually(() -> rig.filter.lessons().equals(List.of("spam one")));
    }

    @Test
    void aPositionBeyondARestoredLogLosesNoNewLesson() {
        var ahead = new ModSeq(1_000);
        var row = new Stored(UUID.randomUUID(), UUID.randomUUID(), LogPosition.after(ahead), ahead);
        assertTrue(
                rig.store
                        .positions()
                        .swap(Receiver.SPAM_FILTER, rig.account, Optional.empty(), row));
        JunkRig.Node first = rig.unstartedNode();
        first.append("INBOX", "one");
        first.move("INBOX", "Junk");

        rig.node();

        eventually(rig::hasNoPosition);
        assertEquals(List.of("spam one"), rig.filter.lessons());
    }

    @Test
    void pausesGrowUpToTheLongest() {
        var health = new FilterHealth(rig.clock, new SimpleMeterRegistry());
        health.failed("id", new IOException("away"));
        assertEquals(SpamLimits.FIRST_PAUSE, health.pause());
        IntStream.range(0, 100).forEach(_ -> health.failed("id", new IOException("away")));
        assertEquals(SpamLimits.LONGEST_PAUSE, health.pause());
        health.answered();
        assertEquals(SpamLimits.FIRST_PAUSE, health.pause());
    }

    /** Loses every race. */
    private static final class FailingPositions implements LogPositions {
        private final LogPositions rows;
        private final AtomicInteger swaps = new AtomicInteger();

        FailingPositions(LogPositions rows) {
            this.rows = rows;
        }

        @Override
        public Optional<Stored> find(Receiver receiver, AccountId account) {
            return rows.find(receiver, account);
        }

        @Override
        public boolean swap(
                Receiver receiver, AccountId account, Optional<UUID> expected, Stored next) {
            swaps.incrementAndGet();
            return false;
        }

        @Override
        public boolean delete(Receiver receiver, AccountId account, UUID expected) {
            return false;
        }

        @Override
        public SharedPositionRows shared() {
            throw new AssertionError("the spam filter has rows of its own");
        }

        @Override
        public void forEach(Receiver receiver, DirectorySlice slice, Consumer<AccountId> visitor) {
            rows.forEach(receiver, slice, visitor);
        }
    }
}
