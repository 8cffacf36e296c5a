package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.testkit.proof.Proof;
import io.culver.testkit.proof.ProofSize;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A short version of {@code faults/storm}: real processes, a few faults, and the checker at the
 * end.
 */
class StormIT {
    @TempDir private Path folder;

    /**
     * After F6, all acknowledged changes are read by processes that have only the store. These warm
     * up, as they do by default and in no other small proof.
     */
    @Test
    @Proof
    void nothingIsViolatedWhenNodesArePausedAndKilled() throws Exception {
        new BriefStorm(folder)
                .assertNoViolation(
                        new ClusterSetting(1, 2, 1, 2, true),
                        List.of(Fault.F20, Fault.F21, Fault.F2, Fault.F6),
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(3));
    }

    @Test
    @Proof
    void nothingIsViolatedWhenTheOnlyProcessIsKilledAndRestarted() throws Exception {
        new BriefStorm(folder)
                .assertNoViolation(
                        ClusterSetting.EMBEDDED,
                        List.of(Fault.F1, Fault.F7),
                        Duration.ofSeconds(4),
                        Duration.ofMillis(500));
    }

    @Test
    @Proof
    void nothingIsViolatedLostOrLeftWhenBucketsFail() throws Exception {
        new BriefStorm(folder)
                .assertNoViolation(
                        ClusterSetting.EMBEDDED,
                        List.of(Fault.F49, Fault.F50, Fault.F1, Fault.F51, Fault.F52, Fault.F53),
                        Duration.ofSeconds(4),
                        Duration.ofSeconds(3));
    }

    @Test
    @Proof
    void nothingIsViolatedWhileEncryptionIsEnabledAndRotatedTwice() throws Exception {
        new BriefStorm(folder)
                .assertNoViolation(
                        new ClusterSetting(1, 2, 1, 1, false),
                        List.of(Fault.F54, Fault.F2, Fault.F54, Fault.F50, Fault.F54, Fault.F6),
                        Duration.ofSeconds(2),
                        Duration.ofSeconds(3));
    }

    @Test
    @Proof
    void nothingIsViolatedByPowerCutsOrADamagedLog() throws Exception {
        String obstacle = Fault.F43.obstacle(ClusterSetting.EMBEDDED);
        assumeTrue(obstacle.isEmpty(), obstacle);
        List<Fault> faults =
                new ArrayList<>(
                        Collections.nCopies(
                                Integer.getInteger("power.cuts", ProofSize.of(1, 3)), Fault.F43));
        faults.add(Fault.F44);
        new BriefStorm(folder)
                .assertNoViolation(ClusterSetting.EMBEDDED, faults, Duration.ZERO, Duration.ZERO);
    }
}
