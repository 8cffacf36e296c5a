package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.NewContents;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.memory.ForwardingLog;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Searches during an import: the index lags by more changes than an owner has in memory. */
class LaggingIndexTest {
    private static final int LAG = CheckpointLimits.REMEMBERED_ENTRIES + 100;

    private final AtomicInteger reads = new AtomicInteger();
    private final OwnerRig rig =
            new OwnerRig(7)
                    .withLog(log ->
                            new ForwardingLog(log) {
                                @Override
                                public List<LogEntry> entries(
                                        AccountId account, ModSeq since, int limit) {
                                    reads.incrementAndGet();
                                    return super.entries(account, since, limit);
                                }
                            });

    @Test
    void searchesReadOldChangesOnce() {
        AccountOwner owner = rig.owner();
        rig.create(owner, "imported");
        ModSeq indexed = rig.lastEntry().seq();
        append(owner, LAG);

        assertContents(LAG, owner, indexed);
        assertTrue(reads.get() > 0);

        reads.set(0);
        assertContents(LAG, owner, indexed);
        append(owner, 1);
        assertContents(LAG + 1, owner, indexed);
        assertEquals(0, reads.get());
    }

    /** Then the changes in memory do not follow those that were read. */
    @Test
    void readsThemAgainAfterMoreChangesThanItRemembers() {
        AccountOwner owner = rig.owner();
        rig.create(owner, "imported");
        ModSeq indexed = rig.lastEntry().seq();
        append(owner, LAG);
        assertContents(LAG, owner, indexed);
        append(owner, LAG);

        assertContents(2 * LAG, owner, indexed);
    }

    private void append(AccountOwner owner, int count) {
        for (int i = 0; i < count; i++) {
            rig.append(owner, "imported", 1);
        }
    }

    private static void assertContents(int count, AccountOwner owner, ModSeq since) {
        NewContents added = owner.changes().contentsSince(since);
        assertFalse(added.isReset());
        assertEquals(count, added.emails().getLongCardinality());
    }
}
