package io.culver.storage.cassandra;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import io.culver.testkit.proof.Proof;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A Cassandra node with Paxos v1 that comes up after the others were checked. */
@Proof
@Execution(ExecutionMode.CONCURRENT) // mostly waits for its own nodes to start
class UnsupportedNodesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration BETWEEN_CHECKS = Duration.ofMillis(100);

    @Test
    void aNodeCountsWhileItIsUp() {
        var setting =
                new NodeSetting(
                        CommitLogSync.PERIODIC, Map.of("paxos_variant", "v1"), NodeSetting.BRIEF);
        try (CassandraProcess node = CassandraNode.ring(1, _ -> setting).getFirst()) {
            var config =
                    CassandraConfig.of(List.of(node.contactPoint()), node.datacenter())
                            .withKeyspace("system", 1);
            var unsupported = new UnsupportedNodes(config);
            try (CqlSession _ = new Connector(config).connectToKeyspace(unsupported)) {
                await(unsupported, 1); // the node came up before the session was ready

                node.stop();
                await(unsupported, 0);

                node.restart();
                await(unsupported, 1);
            }
        }
    }

    private static void await(UnsupportedNodes unsupported, int count) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (unsupported.count() != count) {
            assertTrue(System.nanoTime() < deadline, () -> "not " + count);
            LockSupport.parkNanos(BETWEEN_CHECKS.toNanos());
        }
    }
}
