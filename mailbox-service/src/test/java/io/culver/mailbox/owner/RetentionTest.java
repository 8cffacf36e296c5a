package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.testkit.ManualClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** An account can keep its past for a time of its own, on all nodes. */
class RetentionTest {
    private static final MailboxName A = new MailboxName("a");
    private static final MailboxName B = new MailboxName("b");

    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig =
            new OwnerRig(23)
                    .with(clock)
                    .retaining(Duration.ofDays(14))
                    .bounded(new LogBounds(512, 1024, 0));

    private void set(Duration period) {
        rig.node().retention().setPeriod(OwnerRig.ACCOUNT, Optional.of(period));
    }

    /** Each day something changes, and a checkpoint is written. */
    private void days(int count) {
        for (int i = 0; i < count; i++) {
            clock.advance(Duration.ofDays(1));
            checkpoint();
        }
    }

    private void begin() {
        AccountOwner owner = rig.owner();
        rig.create(owner, A.value());
        rig.create(owner, B.value());
    }

    private EmailId upload() {
        AccountOwners node = rig.node();
        var notices = new NewMailNotices((_, _) -> {}, Runnable::run);
        var appends =
                new AppendMessages(
                        node, rig.store(), notices, clock, new Random(5), Runnable::run, false);
        var upload = appends.begin(OwnerRig.ACCOUNT, Attempt.first(rig.newOp()), A);
        upload.start(new DataSize(100), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.allocate(100));
        upload.commit();
        AccountState state = node.owner(OwnerRig.ACCOUNT).current();
        return new EmailId(NewContents.of(state).first());
    }

    private boolean isStored(EmailId email) {
        try {
            return rig.store()
                            .blobs()
                            .getUnencrypted(ContentBlob.of(OwnerRig.ACCOUNT, email), 0)
                            .size()
                    > 0;
        } catch (MailException gone) {
            assertEquals(MailError.NO_SUCH_MESSAGE, gone.error());
            return false;
        }
    }

    private void deleteA() {
        rig.owner().execute(rig.newOp(), new Request.DeleteMailbox(A));
    }

    private void assertNotKept(Instant time) {
        var refusal = assertThrows(MailException.class, () -> rig.owner().at(time));
        assertEquals(MailError.CANNOT, refusal.error());
    }

    @Test
    void aLongerPeriodKeepsWhatIsThere() {
        begin();
        EmailId email = upload();
        days(20);
        set(Duration.ofDays(30));
        Instant change = clock.instant();
        deleteA();
        assertNotKept(change.minus(Duration.ofDays(14)).minusSeconds(1));

        days(29);
        assertTrue(isStored(email));
        assertTrue(rig.owner().at(change.minusSeconds(1)).mailbox(A).isPresent());
        assertTrue(rig.owner().at(change.minus(Duration.ofDays(1))).mailbox(A).isPresent());

        days(5); // data are deleted every few days
        assertFalse(isStored(email));
        assertNotKept(change);
    }

    @Test
    void aShorterPeriodDeletesAnHourLater() {
        begin();
        EmailId email = upload();
        days(1);
        deleteA();
        days(5);
        Instant then = clock.instant().minus(Duration.ofDays(4));
        assertEquals(Optional.empty(), rig.owner().at(then).mailbox(A));

        set(Duration.ofDays(3));
        assertNotKept(then);
        assertFalse(rig.node().retention().sweep(OwnerRig.ACCOUNT), "mail may be being restored");
        assertTrue(isStored(email));
        clock.advance(RetentionLimits.SWEEP_DELAY);
        assertTrue(rig.node().retention().sweep(OwnerRig.ACCOUNT));
        assertFalse(isStored(email));
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }

    /** Otherwise a mistake that is corrected at once would still lose the past. */
    @Test
    void aShorterPeriodCanBeTakenBack() {
        begin();
        EmailId email = upload();
        days(1);
        deleteA();
        days(5);
        set(Duration.ZERO);
        clock.advance(Duration.ofMinutes(1));
        rig.node().retention().setPeriod(OwnerRig.ACCOUNT, Optional.empty());
        clock.advance(RetentionLimits.SWEEP_DELAY);
        assertFalse(rig.node().retention().sweep(OwnerRig.ACCOUNT));
        assertTrue(isStored(email));
        Instant upload = clock.instant().minus(Duration.ofDays(5)).minus(Duration.ofHours(2));
        assertTrue(rig.owner().at(upload).mailbox(A).isPresent());
    }

    /** Its clock may be half an hour ahead. */
    @Test
    void aLongerPeriodDoesNotReachBackToWhatAnotherNodeMayHaveDeleted() {
        begin();
        days(6);
        Instant then = clock.instant().minus(Duration.ofDays(4));
        set(Duration.ofDays(3));
        clock.advance(RetentionLimits.SWEEP_DELAY.dividedBy(2));
        set(Duration.ofDays(30));
        assertNotKept(then);
    }

    /** A checkpoint that is older than what was swept may still be kept. */
    @Test
    void aLongerPeriodOfAllAccountsDoesNotReachBackToWhatWasDeleted() {
        begin();
        EmailId email = upload();
        checkpoint();
        clock.advance(Duration.ofHours(1));
        checkpoint();
        Instant then = clock.instant();
        clock.advance(Duration.ofHours(1));
        deleteA();
        checkpoint();
        clock.advance(Duration.ofDays(20));
        checkpoint();
        assertFalse(isStored(email));

        rig.retaining(Duration.ofDays(30));
        assertNotKept(then);
        List<Change> shown = new ArrayList<>();
        rig.owner().replay(Optional.empty(), (_, _, entry) -> shown.add(entry.change()));
        assertTrue(shown.stream().noneMatch(Change.MailboxDeleted.class::isInstance));
    }

    private void checkpoint() {
        AccountOwners node = rig.node();
        var _ = node.owner(OwnerRig.ACCOUNT).cached(); // only loaded accounts get one
        rig.append(node.owner(OwnerRig.ACCOUNT), B.value(), 1);
        node.close();
    }

    @Test
    void deletedAccountsAreKeptAsLong() {
        set(Duration.ofDays(30));
        Instant deletion = clock.instant();
        clock.advance(Duration.ofDays(30));
        assertTrue(rig.node().retention().isWithin(OwnerRig.ACCOUNT, deletion));
        clock.advance(Duration.ofSeconds(1));
        assertFalse(rig.node().retention().isWithin(OwnerRig.ACCOUNT, deletion));
        assertFalse(rig.node().retention().isBeyond(OwnerRig.ACCOUNT, deletion));
        clock.advance(RetentionLimits.SWEEP_DELAY);
        assertTrue(rig.node().retention().isBeyond(OwnerRig.ACCOUNT, deletion));
    }

    @Test
    void showsNothingFromBeforeTheRetentionThatIsStillStored() {
        begin();
        deleteA();
        days(5);
        set(Duration.ofDays(3));
        Instant begin = rig.owner().kept().since();

        List<Instant> all = new ArrayList<>();
        List<Instant> shown = new ArrayList<>();
        rig.owner().replayAll((_, _, entry) -> all.add(entry.time()));
        rig.owner().replay(Optional.empty(), (_, _, entry) -> shown.add(entry.time()));

        assertTrue(all.getFirst().isBefore(begin));
        assertEquals(all.stream().filter(begin::isBefore).toList(), shown);
    }
}
