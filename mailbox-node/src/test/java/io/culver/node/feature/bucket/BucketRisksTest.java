package io.culver.node.feature.bucket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.feature.bucket.access.ObjectEnvironment;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import io.culver.storage.codec.SealingKeys;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code hold add} warns of. */
class BucketRisksTest extends MovingNode {
    @Test
    void namesASingleCopyAndARuleThatDeletes() {
        assertTrue(node.risks().getFirst().contains("single-copy"));
        ObjectEnvironment two = node(SealingKeys.none(), first, second);
        two.watch().check();
        assertEquals(List.of(), two.risks());
        two.watch()
                .failed(new BucketException(two.config().buckets().getFirst(), BucketFault.EXPIRY));
        assertTrue(two.risks().getFirst().contains("has a rule that deletes"));
    }
}
