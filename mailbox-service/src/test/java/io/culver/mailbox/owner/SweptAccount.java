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
import io.culver.model.UidSet;
import io.culver.testkit.ManualClock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** An account with real contents, whose days pass on a manual clock. */
abstract class SweptAccount {
    static final MailboxName A = new MailboxName("a");
    static final MailboxName B = new MailboxName("b");

    final ManualClock clock = new ManualClock();
    final OwnerRig rig =
            new OwnerRig(21)
                    .with(clock)
                    .retaining(Duration.ofDays(14))
                    .bounded(new LogBounds(512, 1024, 0));
    final List<BlobId> blobs = new ArrayList<>();

    /** Stores a message as APPEND does, before its log entry. */
    EmailId store(AccountOwner owner) {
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

    EmailId append(AccountOwner owner, MailboxName mailbox) {
        EmailId email = store(owner);
        NewMessage message = OwnerRig.message(email);
        owner.execute(rig.newOp(), new Request.AppendMessages(mailbox, List.of(message)));
        return email;
    }

    void expunge(AccountOwner owner, MailboxName mailbox, UidSet uids) {
        var id = owner.current().mailbox(mailbox).orElseThrow().id();
        owner.execute(
                rig.newOp(), new Request.StoreFlags(id, uids, Story.add(Flag.DELETED.name())));
        owner.execute(rig.newOp(), new Request.Expunge(id, uids));
    }

    /** Passes a day: one message arrives, then a checkpoint is written. */
    void day() {
        AccountOwners node = rig.node();
        clock.advance(Duration.ofDays(1));
        var _ = node.owner(OwnerRig.ACCOUNT).cached(); // only loaded accounts get a checkpoint
        append(node.owner(OwnerRig.ACCOUNT), B);
        node.close();
    }

    void days(int count) {
        for (int i = 0; i < count; i++) {
            day();
        }
    }

    boolean isStored(int number) {
        try {
            return rig.store().blobs().getUnencrypted(blobs.get(number), 0).size() > 0;
        } catch (MailException gone) {
            assertEquals(MailError.NO_SUCH_MESSAGE, gone.error());
            return false;
        }
    }

    boolean isKnown(EmailId email) {
        return !rig.store().messages().get(OwnerRig.ACCOUNT, List.of(email)).found().isEmpty();
    }

    AccountOwner begin() {
        AccountOwner owner = rig.owner();
        rig.create(owner, A.value());
        rig.create(owner, B.value());
        return owner;
    }
}
