package io.culver.faults.nemesis;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.Management;
import java.io.IOException;
import java.util.List;
import java.util.StringJoiner;

/**
 * Adds, replaces, repairs and removes Cassandra nodes by the steps of docs/operating/cassandra.md:
 * F45 to F48. Each step fails unless Cassandra reports its effect and changes were acknowledged
 * meanwhile. Mailbox nodes are restarted in between, so that their start meets the changing ring,
 * and so that their memory cannot hide what the store has lost.
 */
final class RingChanges {
    static final String REPAIR = "repair --full -pr";
    static final String REPAIR_WITHOUT_DEAD = "repair --full --force";
    static final String CLEANUP = "cleanup";
    static final String DECOMMISSION = "decommission";
    static final String REPLACE = "-Dcassandra.replace_address_first_boot=";

    private static final String REPAIRED = "Repair completed successfully";

    private final FaultContext context;
    private final StormCluster cluster;
    private final StormRing ring;
    private final StringJoiner steps = new StringJoiner("; ");

    private RingChanges(FaultContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.ring = cluster.ring();
    }

    /** If an earlier fault has added a node, one leaves first: the ring must fit the machine. */
    static String join(FaultContext context) throws IOException, InterruptedException {
        var changes = new RingChanges(context);
        if (changes.ring.hasGrown()) {
            changes.decommission();
        }
        changes.add();
        return changes.finish();
    }

    static String replace(FaultContext context) throws IOException, InterruptedException {
        var changes = new RingChanges(context);
        CassandraProcess dead = changes.loseNode();
        changes.step("replaced", () -> changes.bootstrap(List.of(REPLACE + dead.address())));
        return changes.finish();
    }

    static String repair(FaultContext context) throws IOException, InterruptedException {
        var changes = new RingChanges(context);
        Members.awaitRing(changes.ring.nodes());
        changes.step("repaired", () -> changes.repairAll(REPAIR));
        return changes.steps.toString();
    }

    static String leave(FaultContext context) throws IOException, InterruptedException {
        var changes = new RingChanges(context);
        changes.grow();
        changes.decommission();
        return changes.finish();
    }

    /** Makes sure that the ring has one node more than each row has replicas. */
    private void grow() throws IOException, InterruptedException {
        if (!ring.hasGrown()) {
            add();
        }
    }

    private void add() throws IOException, InterruptedException {
        List<CassandraProcess> earlier = ring.nodes();
        Members.awaitRing(earlier);
        step("joined", () -> bootstrap(List.of()));
        step(
                "cleaned up",
                () -> {
                    for (CassandraProcess node : earlier) {
                        nodetool(node, CLEANUP + " " + StormCluster.KEYSPACE);
                    }
                    return earlier.size() + " nodes";
                });
    }

    /** Starts an empty node, and waits until it has its share and coordinates commits. */
    private String bootstrap(List<String> options) throws IOException, InterruptedException {
        CassandraProcess witness = ring.nodes().getFirst();
        CassandraProcess node = ring.add(options);
        long process = node.launch();
        Priority.first(process);
        Members.await(
                List.of(witness),
                "the new node",
                it -> it.live().contains(node.address()) || !node.isAlive());
        restart(context.any(cluster.mailboxes()));
        Priority.usual(node.await(Members.PATIENCE));
        Members.awaitRing(ring.nodes());
        long before = context.load().changes();
        try {
            Members.await(
                    List.of(node),
                    "a commit",
                    it -> it.conditionalWrites() > 0 || context.load().isOver());
        } catch (IOException e) {
            throw new IOException(
                    "%s changes were acknowledged while the new node coordinated none"
                            .formatted(context.load().changes() - before),
                    e);
        }
        return ring.name(node) + ", " + streamed(Members.streamedTo(List.of(node)));
    }

    /**
     * Loses a node with its disk, just after another one has missed writes: these are now on one
     * replica, and a replacement might stream from the other. So the others are repaired first.
     */
    private CassandraProcess loseNode() throws IOException, InterruptedException {
        Members.awaitRing(ring.nodes());
        CassandraProcess stale = context.any(ring.nodes());
        CassandraProcess dead =
                context.any(ring.nodes().stream().filter(it -> it != stale).toList());
        step("missed writes", () -> missWrites(stale));
        ring.delete(dead);
        Members.await(ring.nodes(), "the loss", it -> !it.live().contains(dead.address()));
        restart(context.any(cluster.mailboxes()));
        step("repaired without " + ring.name(dead), () -> repairAll(REPAIR_WITHOUT_DEAD));
        return dead;
    }

    private String missWrites(CassandraProcess node) throws IOException, InterruptedException {
        List<CassandraProcess> others = ring.nodes().stream().filter(it -> it != node).toList();
        node.kill();
        Members.await(others, "the kill", it -> !it.live().contains(node.address()));
        FaultContext.sleep(StormCluster.HINT_WINDOW);
        Priority.first(node.launch());
        Priority.usual(node.await(Members.PATIENCE));
        Members.awaitRing(ring.nodes());
        return ring.name(node);
    }

    private String repairAll(String command) throws IOException, InterruptedException {
        long before = Members.streamedTo(ring.nodes());
        for (CassandraProcess node : ring.nodes()) {
            String output = nodetool(node, command + " " + StormCluster.KEYSPACE);
            if (!output.contains(REPAIRED)) {
                throw new IOException(ring.name(node) + " was not repaired:\n" + output);
            }
        }
        return "%s nodes, %s octets streamed"
                .formatted(ring.nodes().size(), Members.streamedTo(ring.nodes()) - before);
    }

    private void decommission() throws IOException, InterruptedException {
        Members.awaitRing(ring.nodes());
        CassandraProcess node = context.any(ring.nodes());
        List<CassandraProcess> others = ring.nodes().stream().filter(it -> it != node).toList();
        step(
                "left",
                () -> {
                    long before = Members.streamedTo(others);
                    nodetool(node, DECOMMISSION);
                    ring.delete(node);
                    Members.awaitRing(others);
                    return ring.name(node) + ", " + streamed(Members.streamedTo(others) - before);
                });
    }

    /**
     * Restarts the mailbox nodes, which still have the old contact points, and corrects these for
     * later starts.
     */
    private String finish() throws IOException, InterruptedException {
        for (ClusterProcess mailbox : cluster.mailboxes()) {
            restart(mailbox);
            cluster.configure(mailbox, StormCluster.HOST);
        }
        return steps.toString();
    }

    private static void restart(ClusterProcess mailbox) throws IOException, InterruptedException {
        mailbox.stop();
        mailbox.restart();
    }

    @CanIgnoreReturnValue
    private static String nodetool(CassandraProcess node, String arguments)
            throws IOException, InterruptedException {
        try (Management management = node.manage()) {
            return management.nodetool(arguments);
        }
    }

    private static String streamed(long octets) throws IOException {
        if (octets == 0) {
            throw new IOException("the ring has changed, but Cassandra streamed nothing");
        }
        return octets + " octets streamed";
    }

    /** Returns what it has done. */
    private interface Step {
        String take() throws IOException, InterruptedException;
    }

    private void step(String name, Step step) throws IOException, InterruptedException {
        long before = context.load().changes();
        String done = step.take();
        long changes = context.load().changes() - before;
        String text = "%s: %s, during %s changes".formatted(name, done, changes);
        if (changes == 0 && !context.load().isOver()) {
            throw new IOException("no change was acknowledged: " + text);
        }
        System.out.println("  " + text);
        steps.add(text);
    }
}
