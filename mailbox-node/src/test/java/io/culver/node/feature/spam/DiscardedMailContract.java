package io.culver.node.feature.spam;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpiryRows;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.node.admin.expiry.ExpiryPeriods;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Learning from moves, and emptying Trash, on any store. */
public abstract class DiscardedMailContract {
    protected abstract Store store();

    @Test
    void lessonsOutliveTheirNode() {
        try (var rig = new JunkRig(store())) {
            JunkRig.Node first = rig.unstartedNode();
            first.append("INBOX", "one", "two");
            first.move("INBOX", "Junk");
            first.move("Junk", "Archive");

            rig.node();

            eventually(rig::hasNoPosition);
            assertEquals(
                    List.of("spam one", "spam two", "ham one", "ham two"), rig.filter.lessons());
        }
    }

    @Test
    void trashIsEmptiedByWhatWasStored() {
        try (var rig = new JunkRig(store())) {
            JunkRig.Node node = rig.unstartedNode();
            node.append("Trash", "old");
            node.expiry(ExpiryPeriods.NEVER)
                    .set(
                            rig.account,
                            new ExpirySetting(Optional.of(new ExpiryPeriod(3)), Optional.empty()));
            assertEquals(0, node.expiry(ExpiryPeriods.NEVER).expireIfDue(rig.account));
            rig.clock.advance(Duration.ofDays(4));

            assertEquals(
                    1, rig.unstartedNode().expiry(ExpiryPeriods.NEVER).expireIfDue(rig.account));
        }
    }

    @Test
    void settingAndCheckOfExpiryAreStoredApart() {
        ExpiryRows rows = store().expiries();
        var account = new AccountId(UUID.randomUUID());
        var both =
                new ExpirySetting(
                        Optional.of(new ExpiryPeriod(30)), Optional.of(ExpiryPeriod.NEVER));
        var junk = new ExpirySetting(Optional.empty(), Optional.of(new ExpiryPeriod(1)));
        Octets check = Octets.wrap(new byte[] {1, 2, 3});

        assertEquals(ExpiryRows.Stored.NOTHING, rows.find(account));
        rows.put(account, both);
        assertEquals(new ExpiryRows.Stored(both, Octets.EMPTY), rows.find(account));
        rows.putCheck(account, check);
        assertEquals(new ExpiryRows.Stored(both, check), rows.find(account));
        rows.put(account, junk);
        assertEquals(new ExpiryRows.Stored(junk, check), rows.find(account));
        rows.delete(account);
        assertEquals(ExpiryRows.Stored.NOTHING, rows.find(account));
    }
}
