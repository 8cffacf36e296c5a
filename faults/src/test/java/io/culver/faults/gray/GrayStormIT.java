package io.culver.faults.gray;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.testkit.EarlierVersion;
import io.culver.testkit.proof.Proof;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A short gray storm. It asserts that users are served again and that the part is named, not how
 * soon.
 */
@Proof
class GrayStormIT {
    @TempDir private Path folder;

    private void assertCopes(
            Map<String, Path> checkouts, List<String> asked, List<GrayFault> faults)
            throws IOException, InterruptedException {
        try (var cluster = new GrayCluster(folder)) {
            cluster.start(false, checkouts);
            try (var storm = new GrayStorm(cluster, asked, Optional.empty())) {
                assertEquals(
                        List.of(), storm.runAll(faults, GrayStorm.SHORTEST, System.out::println));
            }
        }
    }

    @Test
    void workLeavesASickPartAndStaysIfAllAreSick() throws IOException, InterruptedException {
        List<GrayFault> all =
                List.of(
                        GrayFault.STORE_CUT,
                        GrayFault.MAILBOX_LATE,
                        GrayFault.STORE_SLOW,
                        GrayFault.SEARCH_HANGING,
                        GrayFault.FRONT_END_CUT_OFF,
                        GrayFault.FIRST_BUCKET_TRICKLING,
                        GrayFault.ALL_STORES_SLOW,
                        GrayFault.ALL_STORES_CUT);
        assertCopes(Map.of(), GrayCluster.MAILBOXES, all);
    }

    /** It knows no probes, but refuses them as late as it answers calls. */
    @Test
    void aLateNodeOfTheLastReleaseIsPassedOver() throws IOException, InterruptedException {
        assertCopes(
                Map.of("mailbox-1", EarlierVersion.last().checkout()),
                List.of("mailbox-2", "mailbox-3"),
                List.of(GrayFault.MAILBOX_LATE));
    }

    @Test
    void frontEndsOfTheLastReleaseLeaveANodeWithoutItsStore()
            throws IOException, InterruptedException {
        Path earlier = EarlierVersion.last().checkout();
        assertCopes(
                Map.of(GrayCluster.IMAP, earlier, GrayCluster.LMTP, earlier),
                GrayCluster.MAILBOXES,
                List.of(GrayFault.STORE_CUT));
    }
}
