package io.culver.faults.nemesis;

import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.NodeSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The Cassandra nodes of a {@link StormCluster}. Node n has the address 127.0.0.n. */
final class StormRing implements AutoCloseable {
    /**
     * Cassandra's production timeouts instead of those for tests on a busy machine. A node that
     * detects damage stops serving.
     */
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "max_hint_window",
                    StormCluster.HINT_WINDOW.toSeconds() + "s",
                    "read_request_timeout",
                    "5s",
                    "write_request_timeout",
                    "2s",
                    "cas_contention_timeout",
                    "1800ms",
                    "disk_failure_policy",
                    "stop_paranoid",
                    "commit_failure_policy",
                    "stop");

    /**
     * For a ring that changes: what tests turn off is as in production, with shorter waits. The
     * ring delay must still exceed the time in which gossip reaches all nodes and a write ends.
     */
    private static final List<String> CHANGING =
            List.of(
                    "-Dcassandra.consistent.rangemovement=true",
                    "-Dcassandra.ring_delay_ms=10000",
                    "-Dcassandra.broadcast_interval_ms=10000",
                    "-Dcassandra.gossip_quarantine_delay_ms=60000",
                    "-Dcassandra.failed_bootstrap_timeout_ms=300000");

    private final Path folder;
    private final int replicas;
    private final boolean changes;
    private final boolean hasLibcFaults;

    /** All nodes that there ever were, by their numbers. */
    private final List<CassandraProcess> all = new ArrayList<>();

    private final List<CassandraProcess> nodes = new ArrayList<>();
    private final List<LibcFaults> libcFaults = new ArrayList<>();

    /**
     * @param replicas the number of nodes at the start
     * @param changes whether nodes will join and leave
     */
    StormRing(Path folder, int replicas, boolean changes, boolean hasLibcFaults) {
        this.folder = folder;
        this.replicas = replicas;
        this.changes = changes;
        this.hasLibcFaults = hasLibcFaults;
    }

    void start() throws IOException, InterruptedException {
        List<NodeSetting> settings = new ArrayList<>();
        for (int i = 0; i < replicas; i++) {
            settings.add(prepare(i, List.of()));
        }
        all.addAll(CassandraNode.ring(replicas, settings::get));
        nodes.addAll(all);
    }

    private NodeSetting prepare(int index, List<String> options)
            throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>(NodeSetting.BRIEF);
        if (hasLibcFaults) {
            libcFaults.add(
                    LibcFaults.prepare(
                            Files.createDirectory(folder.resolve("libc_faults-" + index))));
            environment.putAll(libcFaults.get(index).environment(address(index)));
        }
        var setting = new NodeSetting(CommitLogSync.BATCH, SETTINGS, environment);
        return setting.managed(
                changes ? Stream.concat(CHANGING.stream(), options.stream()).toList() : List.of());
    }

    private static String address(int index) {
        return "127.0.0." + (index + 1);
    }

    /**
     * Adds an empty node that is not started yet.
     *
     * @param options more options of its JVM
     */
    CassandraProcess add(List<String> options) throws IOException, InterruptedException {
        int index = all.size();
        CassandraProcess node =
                CassandraProcess.joining(nodes, address(index), prepare(index, options));
        all.add(node);
        nodes.add(node);
        return node;
    }

    /** Kills a node and deletes its data. */
    void delete(CassandraProcess node) {
        nodes.remove(node);
        node.close();
    }

    /** The nodes that have not been deleted. */
    List<CassandraProcess> nodes() {
        return List.copyOf(nodes);
    }

    /** Whether there are more nodes than at the start. */
    boolean hasGrown() {
        return nodes.size() > replicas;
    }

    String name(CassandraProcess node) {
        return "Cassandra " + (all.indexOf(node) + 1);
    }

    LibcFaults libcFaults(CassandraProcess node) {
        return libcFaults.get(all.indexOf(node));
    }

    @Override
    public void close() {
        nodes.forEach(CassandraNode::close);
    }
}
