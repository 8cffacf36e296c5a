package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.culver.perf.server.CulverBuild;
import io.culver.perf.sites.SiteStorms;
import io.culver.perf.sites.Sites;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The storms of {@code perf/sites}, which fail for any violation. */
class SiteStormsIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private SiteStorms storms() {
        return new SiteStorms(
                new Sites(CulverBuild.ofClassPath(), folder, CassandraNode::shared),
                new CheckedStorms(),
                new SplittableRandom());
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @Proof
    void switchesToCassandraAndBackWithAKillInEachStep() {
        System.out.println(assertDoesNotThrow(() -> storms().planned(true)));
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @Proof
    void losesNothingWhileBothSitesServe() {
        System.out.println(assertDoesNotThrow(() -> storms().forced(false)));
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    @Proof
    void losesNothingWhileTwoClustersServe() {
        System.out.println(assertDoesNotThrow(() -> storms().forced(true)));
    }
}
