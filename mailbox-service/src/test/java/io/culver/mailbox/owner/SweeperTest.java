package io.culver.mailbox.owner;

import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.RetainedPast;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.RetentionLimits;
import io.culver.mailbox.store.ReplacedPort;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.mailbox.watch.NewMailNotices;
import io.culver.model.AccountId;
import io.culver.model.Attempt;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.MessageMeta;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Contents are deleted once neither the present nor the retained past refers to them, and not
 * before.
 */
class SweeperTest extends SweptAccount {
    @Test
    void deletesExpungedMailOfAnAccountWithTooFewChangesForACheckpoint() {
        append(begin(), A);
        expunge(rig.owner(), A, uids(1, 1));
        rig.append(rig.owner(), B.value(), 1);
        AccountOwners node = rig.node();

        for (int day = 0; day < 32; day++) {
            clock.advance(Duration.ofDays(1));
            rig.append(node.owner(OwnerRig.ACCOUNT), B.value(), 1);
            node.retention().sweep(OwnerRig.ACCOUNT);
        }

        assertTrue(!isStored(0));
    }

    @Test
    void deletesExpungedMailAfterTheRetention() {
        AccountOwner owner = begin();
        EmailId gone = append(owner, A);
        EmailId stays = append(owner, A);
        days(3);
        expunge(rig.owner(), A, UidSet.of(new Uid(1)));
        days(14);
        assertTrue(isStored(0) && isKnown(gone), "within the retention");

        days(6);

        assertTrue(!isStored(0) && !isKnown(gone), "beyond it");
        assertTrue(isStored(1) && isKnown(stays));
        assertEquals(1, rig.meters().counter("culver_sweeper_contents_total").count());
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }

    @Test
    void keepsContentsOfCopies() {
        AccountOwner owner = begin();
        append(owner, A);
        append(owner, A);
        var a = owner.current().mailbox(A).orElseThrow().id();
        owner.execute(rig.newOp(), new Request.CopyMessages(a, uids(1, 1), B));
        days(3);
        expunge(rig.owner(), A, uids(1, 2));
        days(25);

        assertTrue(isStored(0));
        assertTrue(!isStored(1));
    }

    @Test
    void keepsRestoredContents() {
        EmailId email = append(begin(), A);
        days(3);
        expunge(rig.owner(), A, uids(1, 1));
        days(10);
        AccountOwner owner = rig.owner();
        owner.execute(
                rig.newOp(),
                new Request.RestoreMessages(
                        A,
                        List.of(OwnerRig.message(email)),
                        owner.current().seq(),
                        Request.RestoreMessages.Scope.MAILBOX));
        days(25);

        assertTrue(isStored(0) && isKnown(email));
    }

    @Test
    void deletesContentsThatWereNeverAppended() {
        AccountOwner owner = begin();
        append(owner, A);
        EmailId orphan = store(owner);
        days(25);

        assertTrue(!isStored(1) && !isKnown(orphan));
        assertTrue(isStored(0));
    }

    @Test
    void doesNotAssignIdsReservedLongAgo() {
        AccountOwner owner = begin();
        EmailId first = owner.newEmailIds(1);
        clock.advance(Duration.ofDays(3));

        assertTrue(owner.newEmailIds(1).value() >= first.value() + MailboxLimits.EMAIL_ID_BLOCK);
    }

    /** Expunges the first of two messages. Afterwards nothing changes the account. */
    private EmailId expungedInAnIdleAccount(boolean isCheckpointed) {
        AccountOwners node = rig.node();
        AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
        rig.create(owner, A.value());
        EmailId gone = append(owner, A);
        append(owner, A);
        expunge(owner, A, uids(1, 1));
        if (isCheckpointed) {
            node.close();
        }
        return gone;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sweepsIdleAccountsOnce(boolean isCheckpointed) {
        EmailId gone = expungedInAnIdleAccount(isCheckpointed);
        clock.advance(Duration.ofDays(14));
        assertFalse(rig.node().retention().sweep(OwnerRig.ACCOUNT), "within the retention");
        assertTrue(isStored(0) && isKnown(gone));
        clock.advance(Duration.ofHours(2));

        AccountOwners node = rig.node();
        assertTrue(node.retention().sweep(OwnerRig.ACCOUNT));

        assertTrue(!isStored(0) && !isKnown(gone));
        assertTrue(isStored(1));
        assertFalse(node.retention().sweep(OwnerRig.ACCOUNT), "again on the same node");
        assertFalse(rig.node().retention().sweep(OwnerRig.ACCOUNT), "again on another");
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }

    /**
     * A node died while it wrote a checkpoint: the checkpoint's objects exist, but no root names
     * them.
     */
    @Test
    void deletesObjectsOfInterruptedCheckpoints() {
        expungedInAnIdleAccount(true);
        var snapshots = rig.store().snapshots();
        ObjectId orphan = new ObjectId(new UUID(5, 5));
        snapshots.put(OwnerRig.ACCOUNT, orphan, Octets.EMPTY);
        clock.advance(Duration.ofDays(15));
        assertTrue(rig.node().retention().sweep(OwnerRig.ACCOUNT));

        assertFalse(snapshots.list(OwnerRig.ACCOUNT).contains(orphan));
        assertTrue(stored().named().containsAll(snapshots.list(OwnerRig.ACCOUNT)));
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }

    /** Another node may write the next checkpoint before this node has deleted old objects. */
    @Test
    void keepsObjectsOfARunningCheckpoint() {
        expungedInAnIdleAccount(true);
        var snapshots = rig.store().snapshots();
        ObjectId next = new ObjectId(new UUID(5, 6));
        rig.withLog(it ->
                new ForwardingLog(it) {
                    @Override
                    public boolean install(
                            AccountId account,
                            Optional<Checkpoint> previous,
                            Checkpoint installed,
                            ModSeq floor) {
                        boolean isInstalled = super.install(account, previous, installed, floor);
                        snapshots.put(account, next, Octets.EMPTY);
                        return isInstalled;
                    }
                });
        clock.advance(Duration.ofDays(15));
        assertTrue(rig.node().retention().sweep(OwnerRig.ACCOUNT));

        assertTrue(snapshots.list(OwnerRig.ACCOUNT).contains(next));
    }

    /** An account may have too many objects to list them in time. */
    @Test
    void sweepsContentsEvenIfObjectsCannotBeListed() {
        expungedInAnIdleAccount(true);
        rig.withSnapshots(it ->
                new CheckpointTest.CountedSnapshots(it) {
                    @Override
                    public List<ObjectId> list(AccountId account) {
                        throw new MailException(MailError.UNAVAILABLE, "The store is slow");
                    }
                });
        clock.advance(Duration.ofDays(15));
        assertTrue(rig.node().retention().sweep(OwnerRig.ACCOUNT));

        assertFalse(rig.node().retention().sweep(OwnerRig.ACCOUNT));
    }

    /** A damaged content neither freezes the account nor prevents the deletion of others. */
    @Test
    void skipsContentsWithADamagedMeta() {
        EmailId damaged = expungedInAnIdleAccount(true);
        MessageMeta meta = meta(damaged);
        rig.store()
                .messages()
                .put(
                        OwnerRig.ACCOUNT,
                        damaged,
                        new MessageMeta(
                                meta.blob(),
                                meta.size(),
                                "00",
                                meta.envelope(),
                                meta.structure(),
                                meta.header(),
                                meta.sentDate(),
                                meta.preview()));
        clock.advance(Duration.ofDays(15));
        AccountOwners node = rig.node();
        assertTrue(node.retention().sweep(OwnerRig.ACCOUNT));

        assertFalse(node.retention().sweep(OwnerRig.ACCOUNT));
        assertTrue(isStored(0));
        append(node.owner(OwnerRig.ACCOUNT), A);
    }

    @Test
    void anIdleAccountLosesItsPastAndStaysUsable() {
        begin();
        AccountOwner busy = rig.owner();
        for (int i = 0; i < 1100; i++) {
            busy.execute(rig.newOp(), new Request.Subscribe(new MailboxName("s" + i)));
        }
        days(3);
        assertTrue(!retained().bases().isEmpty() && !retained().archives().isEmpty());
        clock.advance(Duration.ofDays(15));
        AccountOwners node = rig.node();
        assertTrue(node.retention().sweep(OwnerRig.ACCOUNT));

        assertEquals(List.of(), retained().bases());
        assertEquals(List.of(), retained().archives());
        assertFalse(node.retention().sweep(OwnerRig.ACCOUNT));
        var idle = clock.instant();
        var then = node.owner(OwnerRig.ACCOUNT).current();
        days(3);
        States.assertSame(then, rig.owner().at(idle));
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }

    private RetainedPast retained() {
        return stored().retained();
    }

    private InstalledCheckpoint stored() {
        var head = rig.log().head(OwnerRig.ACCOUNT).orElseThrow();
        return rig.checkpoints().readInstalled(head.checkpoint().orElseThrow());
    }

    @Test
    void twoNodesThatSweepAnIdleAccountAtOnceAgree() {
        expungedInAnIdleAccount(true);
        clock.advance(Duration.ofDays(15));
        AccountOwners one = rig.node();
        AccountOwners other = rig.node();
        Thread first = Thread.startVirtualThread(() -> one.retention().sweep(OwnerRig.ACCOUNT));
        other.retention().sweep(OwnerRig.ACCOUNT);
        join(first);

        assertTrue(!isStored(0) && isStored(1));
        assertFalse(
                one.retention().sweep(OwnerRig.ACCOUNT)
                        || other.retention().sweep(OwnerRig.ACCOUNT));
        append(one.owner(OwnerRig.ACCOUNT), A);
        append(other.owner(OwnerRig.ACCOUNT), A);
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }

    /** A node died during the upload of a large message: only its first chunk exists. */
    @Test
    void deletesChunksOfInterruptedUploads() {
        begin();
        AccountOwners node = rig.node();
        EmailId whole = append(node.owner(OwnerRig.ACCOUNT), A);
        var notices = new NewMailNotices((_, _) -> {}, Runnable::run);
        var appends =
                new AppendMessages(
                        node, rig.store(), notices, clock, new Random(5), Runnable::run, false);
        var upload = appends.begin(OwnerRig.ACCOUNT, Attempt.first(rig.newOp()), A);
        upload.start(new DataSize(200_000), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.allocate(150_000));
        EmailId part = new EmailId(whole.value() + 1);
        blobs.add(meta(part).blob());
        assertTrue(isStored(1));

        clock.advance(Duration.ofDays(15));
        assertTrue(rig.node().retention().sweep(OwnerRig.ACCOUNT));

        assertTrue(!isStored(1) && !isKnown(part));
        assertTrue(isStored(0) && isKnown(whole));
    }

    /** A node died after it had written the only chunk of a message, but not the meta. */
    @Test
    void deletesChunksWithoutAMeta() {
        begin();
        AccountOwners node = rig.node();
        EmailId whole = append(node.owner(OwnerRig.ACCOUNT), A);
        var notices = new NewMailNotices((_, _) -> {}, Runnable::run);
        var appends =
                new AppendMessages(
                        node,
                        ReplacedPort.in(rig.store(), new DyingAtAMeta(rig.store().messages())),
                        notices,
                        clock,
                        new Random(5),
                        Runnable::run,
                        false);
        var upload = appends.begin(OwnerRig.ACCOUNT, Attempt.first(rig.newOp()), A);
        upload.start(new DataSize(100), Flags.NONE, Optional.empty());
        upload.write(ByteBuffer.allocate(100));
        assertThrows(AssertionError.class, upload::commit);
        EmailId part = new EmailId(whole.value() + 1);
        blobs.add(ContentBlob.of(OwnerRig.ACCOUNT, part));
        assertTrue(isStored(1) && !isKnown(part));

        clock.advance(Duration.ofDays(15));
        assertTrue(rig.node().retention().sweep(OwnerRig.ACCOUNT));

        assertFalse(isStored(1));
        assertTrue(isStored(0) && isKnown(whole));
    }

    private MessageMeta meta(EmailId email) {
        var page = rig.store().messages().get(OwnerRig.ACCOUNT, List.of(email));
        return Objects.requireNonNull(page.found().get(email)).decode();
    }

    @Test
    void twoNodesThatSweepAtOnceAgree() {
        append(begin(), A);
        days(3);
        expunge(rig.owner(), A, uids(1, 1));
        days(13);
        AccountOwners one = rig.node();
        AccountOwners other = rig.node();
        for (int i = 0; i < 6; i++) {
            clock.advance(Duration.ofDays(1));
            append(one.owner(OwnerRig.ACCOUNT), B);
            append(other.owner(OwnerRig.ACCOUNT), B);
        }
        Thread first = Thread.startVirtualThread(one::close);
        other.close();
        join(first);
        days(2);

        assertTrue(!isStored(0));
        for (int i = 1; i < blobs.size(); i++) {
            assertTrue(isStored(i), "message " + i);
        }
        assertEquals(List.of(), rig.node().verify(OwnerRig.ACCOUNT).differences());
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void refusesRestoresThatTakeTooLong() {
        AccountOwner owner = begin();
        var then = clock.instant();
        clock.advance(Duration.ofDays(14).plus(RetentionLimits.RESTORE_TIME).plusSeconds(1));

        assertEquals(
                MailError.CANNOT,
                assertThrows(MailException.class, () -> owner.kept().requireContents(then))
                        .error());
    }
}
