package io.culver.mailbox.receiver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.owner.Bookmark;
import io.culver.mailbox.owner.OwnerRig;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WaitingAccountsTest {
    @Test
    void onlySoManyAccountsWaitInMemory() {
        var rig = new OwnerRig(1);
        rig.create(rig.owner(), "a");
        Bookmark bookmark =
                rig.node()
                        .follow(OwnerRig.ACCOUNT, ModSeq.ZERO, Optional.empty(), (_, _, _) -> true);
        var waiting = new WaitingAccounts();
        for (int i = 0; i <= ReceiverLimits.WAITING_ACCOUNTS; i++) {
            var account =
                    new WaitingAccount(new AccountId(new UUID(0, i)), Optional.of(bookmark), false);
            assertEquals(i < ReceiverLimits.WAITING_ACCOUNTS, waiting.add(account));
        }

        assertEquals(ReceiverLimits.WAITING_ACCOUNTS, waiting.size());
        assertEquals(
                ReceiverLimits.BOOKMARKS,
                Stream.generate(waiting::take)
                        .limit(ReceiverLimits.WAITING_ACCOUNTS)
                        .filter(it -> it.orElseThrow().bookmark().isPresent())
                        .count());
    }
}
