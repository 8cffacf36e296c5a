package io.culver.mailbox.owner;

import static io.culver.mailbox.owner.OwnerRig.ACCOUNT;
import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.handover.AccountsInUse;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages that a session was notified of are not \Recent again. RFC 3501 §2.3.2 */
class RecentMessagesTest {
    private final OwnerRig rig = new OwnerRig(1);
    private final AccountOwners first = rig.node();

    @BeforeEach
    void deliverThree() {
        rig.create(first.owner(ACCOUNT), "a");
        deliver(first, 3);
    }

    @Test
    void afterARestartOnlyLaterMailIsRecent() {
        assertEquals(3, select(first));
        deliver(first, 1);
        first.close();

        AccountOwners second = rig.node();
        assertEquals(1, select(second));
        second.close(); // without a commit since its start

        assertEquals(0, select(rig.node()));
    }

    @Test
    void nodesWithoutSessionsKeepTheMarks() {
        select(first);
        first.close();
        AccountOwners withOutline = rig.node();
        deliver(withOutline, 1);
        assertFalse(withOutline.owner(ACCOUNT).isLoaded());
        AccountOwners withAccount = rig.node();
        var _ = withAccount.owner(ACCOUNT).current();
        deliver(withAccount, 1);
        withAccount.close();

        assertEquals(2, status(rig.node()));
    }

    @Test
    void anEvictionStoresTheMarks() {
        AccountOwners small = rig.node(new DataSize(1));
        select(small);
        var other = new AccountId(new UUID(2, 2));
        rig.log().create(other, Head.EMPTY);
        var _ = small.owner(other).current();

        eventually(() -> status(rig.node()) == 0);
    }

    @Test
    void aRoundStoresThemOnceAndWithoutACommit() {
        ModSeq before = first.lastChange(ACCOUNT);
        select(first);
        first.storeRecentMarks();

        assertEquals(0, status(rig.node()));
        assertEquals(before, first.lastChange(ACCOUNT));
        first.storeRecentMarks();
        assertFalse(first.owner(ACCOUNT).hasUnstoredClaims());
    }

    @Test
    void theyFollowAnAccountToAnotherNodeAndBack() {
        AccountOwners second = rig.node();
        assertEquals(3, status(second));
        select(first);
        new AccountsInUse(first, Runnable::run).prepareMove();
        assertEquals(0, select(second));

        deliver(second, 2);
        assertEquals(2, select(second));
        second.storeRecentMarks();
        assertEquals(0, status(first));
    }

    @Test
    void aFormerOwnerAddsItsMarksToALaterOutline() {
        select(first);
        AccountOwners second = rig.node();
        deliver(second, 1);
        second.close();
        first.close();

        assertEquals(1, status(rig.node()));
        var stored = rig.log().outlinedHead(ACCOUNT).orElseThrow();
        assertTrue(OutlinedAccount.of(ACCOUNT, stored).isPresent());
    }

    @Test
    void afterARestoreOnlyLaterMailIsRecent() {
        var _ = first.wholeState(ACCOUNT).beginLife(Optional.empty(), _ -> {}).orElseThrow();
        AccountOwners restored = rig.node();
        deliver(restored, 1);

        assertEquals(1, select(restored));
        restored.close();
        assertEquals(0, status(rig.node()));
    }

    @Test
    void atAStandbyOnlyItsOwnMailIsRecent() {
        var standby = new OwnerRig(2);
        var entries = rig.log().entries(ACCOUNT, ModSeq.ZERO, 100).stream().map(LogEntry::entry);
        standby.owner().follower().append(entries.toList());
        AccountOwners promoted = standby.node();
        assertEquals(0, status(promoted));

        standby.append(promoted.owner(ACCOUNT), "a", 1);
        assertEquals(1, select(promoted));
    }

    @Test
    void mailThatHasArrivedFromAnotherServerIsNotRecent() {
        first.claimAllRecent(ACCOUNT, first.owner(ACCOUNT).current());
        deliver(first, 1);

        assertEquals(1, status(first));
    }

    private void deliver(AccountOwners node, int count) {
        rig.append(node.owner(ACCOUNT), "a", count);
    }

    private static MailboxState mailbox(AccountOwners node) {
        return node.owner(ACCOUNT).current().requireMailbox(new MailboxName("a"));
    }

    private static long select(AccountOwners node) {
        MailboxState mailbox = mailbox(node);
        return mailbox.status(node.owner(ACCOUNT).claimRecent(mailbox)).recent();
    }

    private static long status(AccountOwners node) {
        MailboxState mailbox = mailbox(node);
        return mailbox.status(node.owner(ACCOUNT).recentFrom(mailbox.id())).recent();
    }
}
