package io.culver.faults.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.perf.scale.Findings;
import io.culver.perf.scale.ScaleOptions;
import io.culver.perf.scale.ScaleRun;
import io.culver.perf.server.CulverBuild;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.proof.Proof;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Small forms of the cases of {@code perf/scale} that need only counts. */
@Proof
class ScaleIT {
    @TempDir private Path folder;

    @Test
    void memoryIsACacheAndCostFollowsWork() throws InterruptedException {
        var options =
                ScaleOptions.parse(
                        List.of(
                                "--quick",
                                "--nodes",
                                "2",
                                "--only",
                                "memory,delivery,idle,slow-clients"));
        Queue<Findings> cases = new ConcurrentLinkedQueue<>();
        Path home = Path.of("..").toAbsolutePath().normalize();

        new ScaleRun(options, home, folder, CulverBuild.ofClassPath(), CassandraNode.shared())
                .run(cases::add);

        cases.forEach(it -> System.out.println(it.scaleCase() + "\n" + it.table()));
        assertEquals(4, cases.size());
        for (Findings findings : cases) {
            assertTrue(findings.isJudged() && findings.isMet(), findings.table());
        }
    }
}
