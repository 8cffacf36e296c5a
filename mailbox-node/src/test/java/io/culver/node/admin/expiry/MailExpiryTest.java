package io.culver.node.admin.expiry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.culver.mailbox.domain.Request;
import io.culver.mailbox.limits.ExpiryLimits;
import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpiryRows;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.MailboxName;
import io.culver.model.SpecialUse;
import io.culver.node.feature.spam.JunkRig;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mail goes a number of days after it came to Trash or Junk. All of it has an old INTERNALDATE. */
class MailExpiryTest {
    private static final ExpiryPeriods STANDARD =
            new ExpiryPeriods(new ExpiryPeriod(30), new ExpiryPeriod(10));

    private final JunkRig rig = new JunkRig(MemoryStore.open());
    private final JunkRig.Node node = rig.unstartedNode();
    private final MailExpiry expiry = node.expiry(STANDARD);

    /** The number of messages that a round expunges after these days and a minute. */
    private long after(int days) {
        rig.clock.advance(Duration.ofDays(days).plusMinutes(1));
        return expiry.expireIfDue(rig.account);
    }

    private long count(String mailbox) {
        return node.mailbox(mailbox).messages().count();
    }

    @Test
    void daysCountFromTheMoveOrCopy() {
        node.append("INBOX", "one");
        assertEquals(0, after(100));
        node.copy("INBOX", "Junk");
        node.copy("INBOX", "Archive");
        node.move("INBOX", "Trash");

        assertEquals(0, after(9));
        assertEquals(1, after(1));
        assertEquals(0, count("Junk"));
        node.append("Trash", "later");
        assertEquals(0, after(19));
        assertEquals(1, after(1));
        assertEquals(List.of(1L, 1L), List.of(count("Trash"), count("Archive")));
        assertEquals(1, node.count("culver_expiry_messages_total", "mailbox", "trash"));
    }

    @Test
    void aMoveFromJunkToTrashBeginsAnew() {
        node.append("Junk", "one");
        assertEquals(0, after(9));
        node.move("Junk", "Trash");

        assertEquals(0, after(29));
        assertEquals(1, after(1));
    }

    @Test
    void theFirstCheckExpungesWhatIsOldInTheUsualMailboxes() {
        node.create("Trash/Project");
        node.append("Trash", "one");
        node.append("Trash/Project", "two");

        assertEquals(1, after(31));
        assertEquals(1, count("Trash/Project"));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void daysCountFromARenameOrANewUse(boolean isRenamed, boolean wasChecked) {
        node.create("Project");
        node.append("Project", "one");
        rig.clock.advance(Duration.ofDays(100));
        assertEquals(0, wasChecked ? after(0) : 0);
        if (isRenamed) {
            node.execute(
                    new Request.RenameMailbox(
                            new MailboxName("Project"), new MailboxName("Trash/Project")));
        } else {
            node.setUse("Project", SpecialUse.TRASH);
        }

        assertEquals(0, after(1));
        assertEquals(0, after(29));
        assertEquals(1, after(1));
    }

    @Test
    void aMailboxThatHasLostItsUseKeepsItsMail() {
        node.append("Trash", "one");
        assertEquals(0, after(1));
        node.create("Bin");
        node.setUse("Bin", SpecialUse.TRASH);

        assertEquals(0, after(100));
        node.execute(
                new Request.ExpireMessages(
                        node.mailbox("Trash").id(), SpecialUse.TRASH, Instant.MAX));
        assertEquals(1, count("Trash"));
    }

    @Test
    void anAccountsOwnPeriodsGoFirst() {
        node.append("Trash", "one");
        node.append("Junk", "two");
        assertEquals(0, after(1));
        expiry.set(
                rig.account,
                new ExpirySetting(
                        Optional.of(new ExpiryPeriod(2)), Optional.of(ExpiryPeriod.NEVER)));

        assertEquals(1, after(1));
        assertEquals(0, after(100));
        assertEquals(1, count("Junk"));
    }

    @Test
    void nothingIsReadOrStoredForAnAccountWithoutPeriods() {
        node.append("Trash", "one");
        rig.clock.advance(Duration.ofDays(1_000));
        JunkRig.Node other = rig.unstartedNode();

        assertEquals(0, other.expiry(ExpiryPeriods.NEVER).expireIfDue(rig.account));

        assertEquals(0, other.count("culver_owner_head_reads_total"));
        assertEquals(ExpiryRows.Stored.NOTHING, rig.store.expiries().find(rig.account));
    }

    @Test
    void anUnusedAccountIsLoadedOnlyWhenMailHasExpired() {
        node.append("Trash", "one");
        assertEquals(0, after(1));
        ExpiryRows.Stored checked = rig.store.expiries().find(rig.account);
        JunkRig.Node other = rig.unstartedNode();

        rig.clock.advance(Duration.ofDays(28));
        assertEquals(0, other.expiry(STANDARD).expireIfDue(rig.account));
        assertEquals(1, other.count("culver_owner_head_reads_total"));
        assertEquals(checked, rig.store.expiries().find(rig.account));
        assertEquals(1, after(1));
        checked = rig.store.expiries().find(rig.account);
        assertEquals(0, after(100));
        assertEquals(checked, rig.store.expiries().find(rig.account));
    }

    @Test
    void anAccountIsCheckedOnceADay() {
        node.append("Junk", "one");
        rig.clock.advance(Duration.ofDays(10).minusHours(1));
        assertEquals(0, after(0));
        rig.clock.advance(ExpiryLimits.BETWEEN_CHECKS.minusHours(1));
        assertEquals(0, after(0));
        rig.clock.advance(Duration.ofHours(1));
        assertEquals(1, after(0));
    }

    @Test
    void manyMessagesTakeSeveralEntries() {
        node.append("Junk", "one");
        while (count("Junk") <= ExpiryLimits.MESSAGES_AT_ONCE) {
            node.copy("Junk", "Junk");
        }
        long all = count("Junk");
        long before = node.mailbox("Junk").highestModSeq().value();

        assertEquals(all, after(10));
        assertEquals(before + 2, node.mailbox("Junk").highestModSeq().value());
    }

    @Test
    void anAccountThatIsBeingMovedIsLeftAlone() {
        node.append("Junk", "one");
        node.owners.statuses().hold(rig.account);

        assertEquals(0, after(11));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0d", "30", "12h", "-1d", "36501d", "99999999999d", "Never"})
    void refusesWhatIsNoNumberOfDays(String text) {
        assertThrows(IllegalArgumentException.class, () -> ExpiryPeriod.parse(text));
    }
}
