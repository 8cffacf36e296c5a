package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.peer.Peers;
import io.culver.mailbox.watch.Announcements;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node changes an account whose own node cannot be reached. */
class RepeatedAnnouncementsTest {
    private final OwnerRig rig = new OwnerRig(1);
    private final AccountOwners node = rig.node();
    private final AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
    private final List<Integer> attempts = new ArrayList<>();
    private final List<ModSeq> received = new ArrayList<>();
    private final Announcements announcements;
    private boolean isReachable;
    private int second;

    RepeatedAnnouncementsTest() {
        var _ = owner.current();
        announcements = Announcements.begin(node, new OtherNode(), Runnable::run);
    }

    @Test
    void repeatsTheLastChangeUntilItArrives() {
        rig.create(owner, "a");
        rig.create(owner, "b");
        pass(3);
        isReachable = true;
        pass(1);
        assertEquals(List.of(owner.cached().seq()), received);
        pass(200);
        assertEquals(List.of(0, 0, 1, 2, 4), attempts);
    }

    @Test
    void waitsLongerEachTimeAndGivesUp() {
        rig.create(owner, "a");
        pass(200);
        assertEquals(List.of(0, 1, 2, 4, 8, 16, 32), attempts);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            second++;
            announcements.tick();
        }
    }

    /** The node to which all accounts belong. */
    private final class OtherNode implements Peers {
        @Override
        public boolean belongsElsewhere(AccountId account) {
            return true;
        }

        @Override
        public void announce(AccountId account, ModSeq seq) {
            attempts.add(second);
            if (!isReachable) {
                throw new MailException(MailError.UNAVAILABLE, "Not reachable");
            }
            received.add(seq);
        }

        @Override
        public boolean sweep(AccountId account) {
            return Peers.NONE.sweep(account);
        }

        @Override
        public void onMove(Runnable listener) {}
    }
}
