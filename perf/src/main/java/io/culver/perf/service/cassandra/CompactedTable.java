package io.culver.perf.service.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.testkit.cassandra.Management;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** A table with the partitions of one of the mail tables, and one strategy of compaction. */
final class CompactedTable {
    static final String KEYSPACE = "compacted";
    static final int MEBIBYTE = 1 << 20;

    /** How rows are spread over partitions. */
    enum Shape {
        /** Each message has a partition, and is written at once. */
        BLOB_CHUNK(32 * 1024, 1, 1),

        /** Accounts get mail in turn, so a partition is spread over 64 flushes. */
        MESSAGE_META(4 * 1024, 64, 256);

        private final int octets;
        private final int openPartitions;
        private final int partitionRows;

        Shape(int octets, int openPartitions, int partitionRows) {
            this.octets = octets;
            this.openPartitions = openPartitions;
            this.partitionRows = partitionRows;
        }

        int partition(int row) {
            return row / (openPartitions * partitionRows) * openPartitions + row % openPartitions;
        }
    }

    private final CqlSession session;
    private final String name;
    private final Shape shape;
    private final PreparedStatement insert;
    private final PreparedStatement delete;
    private final PreparedStatement select;
    private final SplittableRandom random = new SplittableRandom(1);
    private int rows;

    /** Creates the table. Its tombstones may be dropped at once, as if ten days had passed. */
    CompactedTable(CqlSession session, String name, Shape shape, String compaction) {
        this.session = session;
        this.name = name;
        this.shape = shape;
        String table = KEYSPACE + "." + name;
        session.execute(
                ("CREATE TABLE %s (part int, id int, octets blob, PRIMARY KEY (part, id))"
                                + " WITH gc_grace_seconds = 0 AND compaction = {%s}")
                        .formatted(table, compaction));
        insert = session.prepare("INSERT INTO " + table + " (part, id, octets) VALUES (?, ?, ?)");
        delete = session.prepare("DELETE FROM " + table + " WHERE part = ? AND id = ?");
        select = session.prepare("SELECT id FROM " + table + " WHERE part = ? LIMIT 256");
    }

    /** Adds a mebibyte that does not compress. */
    void grow() {
        int first = rows;
        rows += MEBIBYTE / shape.octets;
        each(
                IntStream.range(first, rows),
                row -> {
                    byte[] octets = new byte[shape.octets];
                    random.nextBytes(octets);
                    return insert.bind(shape.partition(row), row, ByteBuffer.wrap(octets));
                });
    }

    /** Deletes about half of the rows, of all ages. */
    void deleteHalf() {
        each(
                IntStream.range(0, rows).filter(_ -> random.nextBoolean()),
                row -> delete.bind(shape.partition(row), row));
    }

    /** Reads the partitions of random rows, and returns the mean number of SSTables for each. */
    double read(Management node) throws IOException {
        random.ints(200, 0, rows)
                .forEach(row -> session.execute(select.bind(shape.partition(row))));
        String bean = "org.apache.cassandra.metrics:" + metric("SSTablesPerReadHistogram");
        return ((Number) node.attribute(bean, "Mean")).doubleValue();
    }

    private void each(IntStream ids, IntFunction<BoundStatement> statement) {
        ids.mapToObj(statement)
                .gather(Gatherers.windowFixed(64))
                .map(window -> window.stream().map(session::executeAsync).toList())
                .forEach(sent -> sent.forEach(it -> it.toCompletableFuture().join()));
    }

    /** One of Cassandra's counters of octets, in MiB. */
    double mebibytes(Management node, String counter) throws IOException {
        return (double) node.metric(metric(counter), "Count") / MEBIBYTE;
    }

    /** The most that one compaction wrote, in MiB: its input stays on the disk until it ends. */
    double largestCompaction() {
        return session.execute("SELECT * FROM system.compaction_history").all().stream()
                .filter(row -> name.equals(row.getString("columnfamily_name")))
                .mapToDouble(row -> (double) row.getLong("bytes_out") / MEBIBYTE)
                .max()
                .orElse(0);
    }

    private String metric(String metric) {
        return "type=Table,keyspace=%s,scope=%s,name=%s".formatted(KEYSPACE, name, metric);
    }
}
