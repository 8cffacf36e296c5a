package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.Story;
import io.culver.model.Flag;
import io.culver.model.MailboxId;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An account's last loss moves when mail goes for good, and only then. */
class AccountLossesTest {
    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig = new OwnerRig(21).with(clock);
    private final AccountLosses losses = rig.node().losses();

    @BeforeEach
    void createMailbox() {
        rig.create(rig.owner(), "a");
    }

    /** On each day a message arrives, and a checkpoint is written. */
    private void days(int count) {
        for (int day = 0; day < count; day++) {
            clock.advance(Duration.ofDays(1));
            try (AccountOwners node = rig.node()) {
                AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
                var _ = owner.cached(); // only loaded accounts get a checkpoint
                rig.append(owner, "a", 1);
            }
        }
    }

    private void expungeFirst() {
        AccountOwner owner = rig.owner();
        MailboxId id = owner.current().mailbox(new MailboxName("a")).orElseThrow().id();
        UidSet first = UidSet.of(new Uid(1));
        owner.execute(
                rig.newOp(), new Request.StoreFlags(id, first, Story.add(Flag.DELETED.name())));
        owner.execute(rig.newOp(), new Request.Expunge(id, first));
    }

    @Test
    void onlyASweepThatDeletesMailIsALoss() {
        days(17);
        assertTrue(rig.retained().swept().isAfter(ModSeq.ZERO));
        expungeFirst();
        days(2);
        assertEquals(ModSeq.ZERO, losses.last(OwnerRig.ACCOUNT));
        assertEquals(19, losses.kept(OwnerRig.ACCOUNT).emails().getLongCardinality());

        days(15);
        ModSeq lost = losses.last(OwnerRig.ACCOUNT);
        assertTrue(lost.isAfter(ModSeq.ZERO));
        assertEquals(
                NewContents.of(rig.owner().current()).stream().boxed().toList(),
                losses.kept(OwnerRig.ACCOUNT).emails().stream().boxed().toList());

        days(3);
        assertEquals(lost, losses.last(OwnerRig.ACCOUNT));
        assertTrue(rig.retained().swept().isAfter(lost));
    }

    @Test
    void aNewLifeCountsAsALoss() {
        assertTrue(
                rig.node()
                        .wholeState(OwnerRig.ACCOUNT)
                        .beginLife(Optional.empty(), _ -> {})
                        .isPresent());
        assertEquals(rig.lastEntry().seq(), losses.last(OwnerRig.ACCOUNT));
    }
}
