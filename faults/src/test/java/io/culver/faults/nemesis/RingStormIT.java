package io.culver.faults.nemesis;

import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A storm while the ring of Cassandra changes. */
@Isolated("four Cassandra nodes need both cores")
class RingStormIT {
    @TempDir private Path folder;

    /** Each step fails unless Cassandra reports its effect while changes are acknowledged. */
    @Test
    @Proof
    void nothingIsViolatedWhenCassandraNodesJoinAreReplacedRepairedAndLeave() throws Exception {
        new BriefStorm(folder)
                .assertNoViolation(
                        ClusterSetting.SMALL,
                        List.of(Fault.F45, Fault.F46, Fault.F47, Fault.F48),
                        Duration.ofSeconds(2),
                        Duration.ZERO);
    }
}
