package io.culver.mailbox.owner;

import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.Story;
import io.culver.mailbox.ingest.ContentWriter;
import io.culver.mailbox.ingest.PendingWrites;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Flag;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.MessageMeta;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import io.culver.testkit.ManualClock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What {@code account retention NAME 0d --now} deletes. */
class DroppedPastTest {
    private static final MailboxName A = new MailboxName("a");
    private static final MailboxName B = new MailboxName("b");

    private final ManualClock clock = new ManualClock();
    private final OwnerRig rig =
            new OwnerRig(21)
                    .with(clock)
                    .retaining(Duration.ofDays(14))
                    .bounded(new LogBounds(512, 1024, 0));
    private final List<BlobId> blobs = new ArrayList<>();

    private EmailId store(AccountOwner owner) {
        byte[] octets = "Subject: hello\r\n\r\nworld\r\n".getBytes(StandardCharsets.US_ASCII);
        BlobId blob = new BlobId(new UUID(77, blobs.size()));
        blobs.add(blob);
        var writes = new PendingWrites(Runnable::run);
        var writer =
                new ContentWriter(
                        rig.store().blobs(),
                        OwnerRig.ACCOUNT,
                        writes,
                        blob,
                        new DataSize(octets.length),
                        false);
        writer.write(ByteBuffer.wrap(octets));
        MessageMeta meta = writer.finish();
        writes.await();
        EmailId email = owner.newEmailIds(1);
        rig.store().messages().put(OwnerRig.ACCOUNT, email, meta);
        return email;
    }

    private EmailId append(AccountOwner owner, MailboxName mailbox) {
        EmailId email = store(owner);
        NewMessage message = OwnerRig.message(email);
        owner.execute(rig.newOp(), new Request.AppendMessages(mailbox, List.of(message)));
        return email;
    }

    private void expunge(AccountOwner owner, MailboxName mailbox, UidSet uids) {
        var id = owner.current().mailbox(mailbox).orElseThrow().id();
        owner.execute(
                rig.newOp(), new Request.StoreFlags(id, uids, Story.add(Flag.DELETED.name())));
        owner.execute(rig.newOp(), new Request.Expunge(id, uids));
    }

    private void day() {
        AccountOwners node = rig.node();
        clock.advance(Duration.ofDays(1));
        var _ = node.owner(OwnerRig.ACCOUNT).cached(); // only loaded accounts get a checkpoint
        append(node.owner(OwnerRig.ACCOUNT), B);
        node.close();
    }

    private void days(int count) {
        for (int i = 0; i < count; i++) {
            day();
        }
    }

    private boolean isStored(int number) {
        try {
            return rig.store().blobs().getUnencrypted(blobs.get(number), 0).size() > 0;
        } catch (MailException gone) {
            assertEquals(MailError.NO_SUCH_MESSAGE, gone.error());
            return false;
        }
    }

    private boolean isKnown(EmailId email) {
        return !rig.store().messages().get(OwnerRig.ACCOUNT, List.of(email)).found().isEmpty();
    }

    private AccountOwner begin() {
        AccountOwner owner = rig.owner();
        rig.create(owner, A.value());
        rig.create(owner, B.value());
        return owner;
    }

    @Test
    void droppingThePastDeletesExpungedMailAtOnceAndNothingElse() {
        AccountOwner first = begin();
        EmailId expunged = append(first, A);
        append(first, A);
        EmailId arriving = store(first);
        expunge(first, A, UidSet.of(new Uid(1)));
        var before = clock.instant();
        clock.advance(Duration.ofSeconds(1));
        AccountOwners node = rig.node();

        node.retention().dropPast(OwnerRig.ACCOUNT);
        node.retention().dropPast(OwnerRig.ACCOUNT);

        assertEquals(List.of(false, true, true), List.of(isStored(0), isStored(1), isStored(2)));
        assertEquals(List.of(false, true), List.of(isKnown(expunged), isKnown(arriving)));
        node.retention().setPeriod(OwnerRig.ACCOUNT, Optional.empty());
        assertEquals(false, node.retention().isWithin(OwnerRig.ACCOUNT, before));
        var late = new Request.AppendMessages(A, List.of(OwnerRig.message(arriving)));
        node.owner(OwnerRig.ACCOUNT).execute(rig.newOp(), late);
        days(20);
        assertEquals(List.of(true, true), List.of(isStored(1), isStored(2)));
    }
}
