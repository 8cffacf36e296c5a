package io.culver.testkit.cassandra;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * A running Cassandra 5.0 node for tests, empty at first, by default with Paxos v2 and without
 * passwords. {@link #close()} stops it and deletes its data; the end of the JVM does, too.
 */
public sealed interface CassandraNode extends AutoCloseable
        permits CassandraContainer, CassandraProcess {

    /** The timeout for a start. */
    Duration START_DEADLINE = Duration.ofMinutes(4);

    /**
     * Starts a node: a container if there is a Docker engine with the image, otherwise a process.
     *
     * @param setting the node's configuration; a container uses only its {@link CommitLogSync}
     * @throws IllegalStateException if the start fails; the text has the end of the node's log
     */
    static CassandraNode start(NodeSetting setting) {
        return CassandraContainer.tryStart(setting.sync())
                .<CassandraNode>map(container -> container)
                .orElseGet(() -> CassandraProcess.start(CassandraRing.ofOne(), 0, setting));
    }

    /**
     * Starts a cluster of processes on 127.0.0.1, 127.0.0.2 and so on. Each needs about 1.2 GiB of
     * memory. The caller must close them.
     *
     * @param setting the setting of each node, by its number from 0
     */
    static List<CassandraProcess> ring(int size, IntFunction<NodeSetting> setting) {
        CassandraRing ring = CassandraRing.of(size);
        List<CassandraProcess> nodes = new ArrayList<>(size);
        try {
            for (int i = 0; i < size; i++) {
                nodes.add(CassandraProcess.start(ring, i, setting.apply(i)));
            }
        } catch (RuntimeException e) {
            nodes.forEach(CassandraNode::close);
            throw e;
        }
        return List.copyOf(nodes);
    }

    /**
     * The node that all tests of this JVM share. A test must use a keyspace of its own, and must
     * not stop or close the node. It may pause the node while no other test runs.
     */
    static CassandraNode shared() {
        return SharedNode.INSTANCE;
    }

    /** The address for the driver. It stays the same after {@link #restart()}. */
    InetSocketAddress contactPoint();

    /** The local data center, which the driver must be configured with. */
    default String datacenter() {
        return "datacenter1";
    }

    /** {@code Docker} or {@code process}. */
    String kind();

    /** The release, such as 5.0.9. */
    String version();

    /** Stops the node, and keeps its data. Kills it if it does not end within 30 seconds. */
    void stop();

    /** Kills the node with SIGKILL, and keeps its data. */
    void kill();

    /** Makes the node hang: its connections stay open, and it does not answer. */
    void pause();

    /** Ends {@link #pause()}. */
    void resume();

    /** Starts a stopped or killed node with its data, and waits until it answers. */
    void restart();

    /** Stops the node and deletes its data. */
    @Override
    void close();
}
