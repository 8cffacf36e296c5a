package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.LifeLimits;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.MailboxName;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Email ids outlive an eviction, so that a delivery is one commit; none is assigned twice. */
class SpareEmailIdsTest {
    private static final AccountId ACCOUNT = OwnerRig.ACCOUNT;
    private static final DataSize ONE_ACCOUNT = new DataSize(1);

    private final ManualClock clock = new ManualClock();
    private final AtomicInteger commits = new AtomicInteger();
    private final OwnerRig rig = new OwnerRig(1).with(clock).withLog(CountingLog::new);
    private final AccountOwners node = rig.node(ONE_ACCOUNT);

    private final class CountingLog extends ForwardingLog {
        CountingLog(AccountLog log) {
            super(log);
        }

        @Override
        public AppendOutcome append(AccountId account, Head expected, Commit commit) {
            commits.incrementAndGet();
            return super.append(account, expected, commit);
        }
    }

    @BeforeEach
    void storeOneMessage() {
        try (AccountOwners earlier = rig.node()) {
            rig.create(earlier.owner(ACCOUNT), "a");
            rig.append(earlier.owner(ACCOUNT), "a", 1);
        }
        commits.set(0);
    }

    private static void evict(AccountOwners at) {
        var _ = at.owner(new AccountId(new UUID(2, 2)));
    }

    private long deliver(AccountOwner owner) {
        EmailId email = owner.newEmailIds(1);
        var request =
                new Request.AppendMessages(new MailboxName("a"), List.of(OwnerRig.message(email)));
        owner.execute(rig.newOp(), request);
        return email.value();
    }

    private long deliverAndEvict() {
        long email = deliver(node.owner(ACCOUNT));
        evict(node);
        return email;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 59, 300, 1_400})
    void eachDeliveryAfterTheFirstIsOneCommitAndLeavesNoGap(int minutesBetween) {
        long loads = rig.meters().timer("culver_owner_load_seconds").count();
        long first = deliverAndEvict();
        for (int i = 1; i <= 100; i++) {
            clock.advance(Duration.ofMinutes(minutesBetween));
            assertEquals(first + i, deliverAndEvict());
        }

        assertEquals(2 + 100, commits.get());
        assertEquals(loads, rig.meters().timer("culver_owner_load_seconds").count());
    }

    @Test
    void anOwnerThatStoresNoMailPassesThemOn() {
        long first = deliverAndEvict();
        rig.create(node.owner(ACCOUNT), "b");
        evict(node);
        var _ = node.peek(ACCOUNT);
        var _ = node.owner(ACCOUNT).current();
        rig.create(node.owner(ACCOUNT), "c");

        assertEquals(first + 1, deliverAndEvict());
    }

    @Test
    void idsExpireBeforeSweepingReachesThemHoweverOftenTheyArePassedOn() {
        long first = deliverAndEvict();
        clock.advance(MailboxLimits.EMAIL_ID_AGE);
        rig.create(node.owner(ACCOUNT), "b");
        evict(node);
        clock.advance(Duration.ofSeconds(1));

        assertEquals(first + 2, deliverAndEvict());
    }

    @Test
    void idsAreDroppedIfAnotherLogHasGivenThemToAnotherNode() {
        long first = deliverAndEvict();
        AccountLog.close(rig.log(), ACCOUNT);
        rig.log().delete(ACCOUNT);
        rig.log().create(ACCOUNT, Head.EMPTY);
        storeOneMessage();
        assertEquals(first, deliver(rig.owner()));

        assertEquals(first + 2, deliverAndEvict());
    }

    @Test
    void aNewLifeUsesNone() {
        long first = deliverAndEvict();
        assertTrue(rig.node().wholeState(ACCOUNT).beginLife(Optional.empty(), _ -> {}).isPresent());

        assertTrue(deliverAndEvict() > first + LifeLimits.NUMBERS);
    }

    @Test
    void noIdIsAssignedTwiceByNodesEvictedOwnersAndAbandonedUploads() {
        var random = new Random(1);
        AccountOwners other = rig.node(ONE_ACCOUNT);
        Set<Long> assigned = new HashSet<>();
        AccountOwner owner = node.owner(ACCOUNT);
        for (int i = 0; i < 400; i++) {
            AccountOwners at = random.nextInt(10) == 0 ? other : node;
            AccountOwner before = owner;
            if (random.nextBoolean()) {
                evict(at);
            }
            owner = at.owner(ACCOUNT);
            AccountOwner used = random.nextInt(4) == 0 ? before : owner;
            long email = random.nextBoolean() ? deliver(used) : used.newEmailIds(1).value();
            assertTrue(assigned.add(email), "step " + i);
        }
    }

    @ParameterizedTest
    @CsvSource({"1,10000", "4,16384"})
    void theOldestGoWhenTheTableIsFull(int mebibytes, int capacity) {
        var spares = new SpareEmailIds(DataSize.ofMebibytes(mebibytes));
        var ids = new EmailIds.Spare(1, 2, clock.instant(), 1);
        EntryHash entry = rig.lastEntry().hash();
        for (int i = 0; i <= capacity; i++) {
            spares.put(new AccountId(new UUID(3, i)), entry, ids);
        }

        assertEquals(Optional.empty(), spares.take(new AccountId(new UUID(3, 0)), entry));
        assertEquals(Optional.of(ids), spares.take(new AccountId(new UUID(3, 1)), entry));
    }
}
