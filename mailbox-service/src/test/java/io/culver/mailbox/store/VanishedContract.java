package io.culver.mailbox.store;

import static io.culver.mailbox.domain.Story.add;
import static io.culver.mailbox.domain.Story.uids;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.owner.LogBounds;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Uid;
import io.culver.model.UidSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A new node reports expunged messages: exactly those, as far as the log reaches back. For earlier
 * changes it may also report others, but never too few. RFC 7162 §3.2.6; rules K10, K11
 */
public abstract class VanishedContract extends AccountContract {
    private static final MailboxName A = new MailboxName("a");
    private static final MailboxName B = new MailboxName("b");
    private static final UidSet ALL = uids(1, Uid.MAX);

    /** Changes of one round: three rounds are more than the log keeps below a checkpoint. */
    private static final int CHANGES_PER_ROUND = 400;

    @Override
    LogBounds bounds() {
        return new LogBounds(512, 1024, 0);
    }

    @BeforeEach
    void fill() {
        create(A, B);
        append(owner(), A, 9);
    }

    private void expunge(AccountOwner owner, UidSet uids) {
        var a = mailbox(owner, A).id();
        execute(owner, new Request.StoreFlags(a, uids, add("\\Deleted")));
        execute(owner, new Request.Expunge(a, uids));
    }

    private void move(AccountOwner owner, UidSet uids) {
        execute(owner, new Request.MoveMessages(mailbox(owner, A).id(), uids, B));
    }

    private String vanished(ModSeq since, UidSet uids) {
        AccountOwner owner = owner();
        return owner.changes().vanishedSince(mailbox(owner, A).id(), since, uids).toString();
    }

    /** Makes so many other changes that the log is trimmed. */
    private void trimLog() throws Exception {
        ModSeq before = head().seq();
        AccountOwners node = node();
        AccountOwner owner = ownerOn(node);
        for (String name : List.of("x", "y", "z")) {
            Racing.all(
                    CHANGES_PER_ROUND,
                    i -> execute(owner, new Request.Subscribe(new MailboxName(name + i))));
        }
        node.close(); // writes a checkpoint
        assertTrue(head().floor().isAfter(before), "the log was not trimmed");
    }

    @Test
    void reportsExactlyTheExpungedMessages() {
        expunge(owner(), uids(1, 2));
        ModSeq seen = head().seq();
        AccountOwners node = node();
        expunge(ownerOn(node), uids(4, 5));
        move(ownerOn(node), uids(9, 9));
        append(ownerOn(node), A, 2);

        assertEquals("4:5,9", vanished(seen, ALL));
        node.close(); // entries below a checkpoint are in the log, too
        assertEquals("4:5,9", vanished(seen, ALL));
        assertEquals("5,9", vanished(seen, uids(5, 20)));
        assertEquals("", vanished(head().seq(), ALL));
    }

    @Test
    void reportsAllMissingUidsIfTheLogIsTrimmed() throws Exception {
        expunge(owner(), uids(1, 2));
        ModSeq seen = head().seq();
        expunge(owner(), uids(5, 5));
        trimLog();

        assertEquals("1:2,5", vanished(seen, ALL));
        assertEquals("2,5", vanished(seen, uids(2, 20)));
    }

    @Test
    void reportsNothingForAnUnchangedMailbox() throws Exception {
        expunge(owner(), uids(1, 2));
        ModSeq seen = head().seq();
        trimLog();

        assertEquals("", vanished(seen, ALL));
    }
}
