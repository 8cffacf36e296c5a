package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.domain.Answer;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.AppendOutcome;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.testkit.ManualClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The more messages arrive, the more email ids are reserved at once. */
class EmailIdsTest {
    private static final int BLOCK = MailboxLimits.EMAIL_ID_BLOCK;

    private final ManualClock clock = new ManualClock();
    private final List<Integer> reservations = new ArrayList<>();
    private final EmailIds ids =
            new EmailIds(this::reserve, Optional::empty, () -> this.next == 1, _ -> false, clock);
    private long next = 1;
    private long taken;

    @Test
    void reservesLargerBlocksDuringAnImport() {
        take(10_000);
        assertEquals(List.of(BLOCK, 2 * BLOCK, 4 * BLOCK, 8 * BLOCK, 4096, 4096), reservations);
    }

    @Test
    void returnsToSmallBlocksAfterwards() {
        take(2 * BLOCK);
        clock.advance(EmailIds.BLOCK_TIME);
        take(2 * BLOCK);
        assertEquals(List.of(BLOCK, 2 * BLOCK, BLOCK), reservations);
    }

    @Test
    void beginsWithASmallBlockIfTheAccountHasMail() {
        next = 1_001;
        taken = 1_000;
        for (int i = 0; i < 2 * BLOCK; i++) {
            take(1);
            clock.advance(EmailIds.BLOCK_TIME);
        }
        assertEquals(List.of(1, 2, 4, 8, 16, 32, 64, 128, BLOCK, BLOCK), reservations);
    }

    @Test
    void beginsWithASmallBlockAfterOneHasExpired() {
        take(1);
        clock.advance(MailboxLimits.EMAIL_ID_AGE.plusSeconds(1));
        var _ = ids.take(1);
        assertEquals(List.of(BLOCK, EmailIds.FIRST_BLOCK), reservations);
    }

    @Test
    void aNodeThatSeesOneDeliveryLeavesOneIdUnused() {
        var rig = new OwnerRig(1);
        rig.create(rig.owner(), "a");
        for (int i = 0; i <= 100; i++) {
            rig.append(rig.owner(), "a", 1);
        }
        assertEquals(new EmailId(1 + BLOCK + 200), rig.owner().current().nextEmail());
    }

    @Test
    void runsLeaveNoGapsAndDoNotSpanTheBlocksOfOtherOwners() {
        assertEquals(new EmailId(1), ids.take(1_000));
        assertEquals(new EmailId(1_001), ids.take(700));
        assertEquals(new EmailId(1_701), ids.take(1_000));
        assertEquals(List.of(1_000, 2_000), reservations);
        next += 50; // another owner has reserved these
        assertEquals(new EmailId(3_051), ids.take(301));
    }

    @Test
    void aRunHasNoIdsThatAreTooOld() {
        take(1);
        clock.advance(MailboxLimits.EMAIL_ID_AGE.plusSeconds(1));
        assertEquals(new EmailId(1 + BLOCK), ids.take(10));
    }

    private void take(int count) {
        for (int i = 0; i < count; i++) {
            assertEquals(new EmailId(++taken), ids.take(1));
        }
    }

    private Answer reserve(Request request) {
        int count = ((Request.ReserveEmailIds) request).count();
        reservations.add(count);
        var first = new EmailId(next);
        next += count;
        return new Answer.Reserved(new ModSeq(reservations.size()), first, count);
    }

    @Test
    @Timeout(20)
    void reservesAgainAfterAnErrorHasEndedTheCommitOfAReservation() {
        var fails = new AtomicBoolean();
        var rig =
                new OwnerRig(1)
                        .withLog(log ->
                                new ForwardingLog(log) {
                                    @Override
                                    public AppendOutcome append(
                                            AccountId account, Head expected, Commit commit) {
                                        if (fails.getAndSet(false)) {
                                            throw new StackOverflowError();
                                        }
                                        return super.append(account, expected, commit);
                                    }
                                });
        AccountOwner owner = rig.owner();
        var _ = owner.newEmailIds(BLOCK);
        fails.set(true);
        assertThrows(MailException.class, () -> rig.create(owner, "a"));

        assertEquals(new EmailId(1 + BLOCK), owner.newEmailIds(1));
    }
}
