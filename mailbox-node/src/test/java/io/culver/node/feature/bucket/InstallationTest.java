package io.culver.node.feature.bucket;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.node.feature.bucket.domain.Installation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** When slimming needs the operator. */
class InstallationTest {
    private static final UUID ID = new UUID(0, 1);

    @Test
    void bucketsOfAnEarlierVersionAwaitOneOrder() {
        var earlier =
                new Installation(
                        ID,
                        1,
                        List.of(),
                        Instant.EPOCH,
                        Installation.Direction.TO_BUCKETS,
                        0,
                        false,
                        false,
                        false,
                        false,
                        Duration.ZERO);

        assertTrue(earlier.awaitsOrderToSlim());
        assertTrue(earlier.withDeletedRows(false).awaitsOrderToSlim());
        assertFalse(earlier.withDeletedRows(true).awaitsOrderToSlim());
        assertFalse(Installation.of(ID, Duration.ZERO).withBuckets(1).awaitsOrderToSlim());
    }
}
