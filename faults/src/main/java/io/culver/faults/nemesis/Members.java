package io.culver.faults.nemesis;

import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.Management;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Waits until Cassandra's nodes themselves report that a change of their ring has happened. */
final class Members {
    /** The time limit for a step, which takes under a minute on an idle machine. */
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final Duration POLL = Duration.ofMillis(500);

    private Members() {}

    /** A condition of one node. */
    interface Condition {
        boolean holds(Management node) throws IOException;
    }

    /** Waits until each of these nodes sees just these in the ring, and all of them up. */
    static void awaitRing(List<CassandraProcess> nodes) throws IOException, InterruptedException {
        Set<String> all = nodes.stream().map(CassandraProcess::address).collect(Collectors.toSet());
        await(
                nodes,
                "the ring " + all,
                it ->
                        it.members().equals(all)
                                && it.live().containsAll(all)
                                && it.joining().isEmpty());
    }

    /**
     * Waits until the condition has held for each node.
     *
     * @param what the condition, for the message
     * @throws IOException if it does not hold in time
     */
    static void await(List<CassandraProcess> nodes, String what, Condition condition)
            throws IOException, InterruptedException {
        long begun = System.nanoTime();
        for (CassandraProcess node : nodes) {
            try (Management management = node.manage()) {
                while (!condition.holds(management)) {
                    if (System.nanoTime() - begun > PATIENCE.toNanos()) {
                        throw new IOException(
                                "Cassandra at %s does not report %s: it has the members %s, and %s are up"
                                        .formatted(
                                                node.address(),
                                                what,
                                                management.members(),
                                                management.live()));
                    }
                    FaultContext.sleep(POLL);
                }
            }
        }
    }

    /** The octets that were streamed to these nodes since their starts. */
    static long streamedTo(List<CassandraProcess> nodes) throws IOException {
        long octets = 0;
        for (CassandraProcess node : nodes) {
            try (Management management = node.manage()) {
                octets += management.streamedIn();
            }
        }
        return octets;
    }
}
