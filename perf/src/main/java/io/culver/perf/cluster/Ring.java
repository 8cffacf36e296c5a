package io.culver.perf.cluster;

import io.culver.perf.scale.cassandra.Keyspaces;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.Management;
import io.culver.testkit.cassandra.NodeSetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The Cassandra nodes that all servers of a run share. Each node has a replica of everything. */
final class Ring implements AutoCloseable {
    private static final String WRITTEN = "write_bytes: ";

    private final List<CassandraProcess> nodes;
    private final Map<Long, String> processes = new HashMap<>();
    private final Keyspaces keyspaces;

    Ring(int replicas) {
        String options = Subject.JAVA_OPTIONS + " -Xms1g -Xmx1g -XX:-UseSerialGC -XX:+UseG1GC";
        NodeSetting setting =
                NodeSetting.ofLongLife(CommitLogSync.BATCH)
                        .managed(List.of(options.split(" ", -1)));
        nodes = CassandraNode.ring(replicas, _ -> setting);
        nodes.forEach(it -> processes.put(it.await(), Figures.CASSANDRA));
        keyspaces = new Keyspaces(nodes.getFirst());
    }

    CassandraProcess first() {
        return nodes.getFirst();
    }

    Keyspaces keyspaces() {
        return keyspaces;
    }

    Map<Long, String> processes() {
        return Map.copyOf(processes);
    }

    /** The octets that all nodes have written to the disk so far. */
    Figures written() throws IOException {
        double sum = 0;
        for (long pid : processes.keySet()) {
            for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/io"))) {
                if (line.startsWith(WRITTEN)) {
                    sum += Double.parseDouble(line.substring(WRITTEN.length()));
                }
            }
        }
        return Figures.NONE.plus(Figures.DISK, sum);
    }

    /** Empties the memtables, so that reads go to SSTables. */
    void flush(String keyspace) throws IOException {
        for (CassandraProcess node : nodes) {
            try (Management management = node.manage()) {
                management.flush(keyspace);
            }
        }
    }

    /** Compacts one replica, and returns the octets of each of its tables and of all. */
    Figures compacted(String keyspace) throws IOException {
        try (Management node = first().manage()) {
            node.flush(keyspace);
            node.compact(keyspace);
            Figures sizes = Figures.NONE;
            for (String table : keyspaces.compression(keyspace).keySet()) {
                String metric =
                        "type=Table,keyspace=%s,scope=%s,name=LiveDiskSpaceUsed"
                                .formatted(keyspace, table);
                double octets = (double) node.metric(metric, "Count");
                sizes = sizes.plus(Figures.TABLE + table, octets).plus(Figures.ALL, octets);
            }
            return sizes;
        }
    }

    @Override
    public void close() {
        keyspaces.close();
        nodes.forEach(CassandraNode::close);
    }
}
