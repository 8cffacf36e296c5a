package io.culver.mailbox.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.mailbox.domain.ObjectId;
import io.culver.model.Quota;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Quotas of accounts that are not in memory. */
class ListedQuotaTest {
    private final OwnerRig rig = new OwnerRig(1);

    private Quota fill(AccountOwners node) {
        AccountOwner owner = node.owner(OwnerRig.ACCOUNT);
        rig.create(owner, "a");
        rig.append(owner, "a", 3);
        return owner.quota();
    }

    @Test
    void needOnlyTheRootOfTheCheckpoint() {
        AccountOwners node = rig.node();
        Quota quota = fill(node);
        node.close();
        ObjectId root =
                rig.log().head(OwnerRig.ACCOUNT).orElseThrow().checkpoint().orElseThrow().root();
        List<ObjectId> others =
                rig.store().snapshots().list(OwnerRig.ACCOUNT).stream()
                        .filter(it -> !it.equals(root))
                        .toList();
        rig.store().snapshots().delete(OwnerRig.ACCOUNT, others);

        assertEquals(quota, rig.node().quota(OwnerRig.ACCOUNT));
    }

    @Test
    void areReadFromTheLogBeforeTheFirstCheckpoint() {
        AccountOwners node = rig.node();
        Quota quota = fill(node);
        assertEquals(quota, rig.node().quota(OwnerRig.ACCOUNT));
        assertEquals(quota, node.quota(OwnerRig.ACCOUNT));
    }
}
