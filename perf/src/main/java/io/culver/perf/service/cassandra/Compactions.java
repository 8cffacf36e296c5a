package io.culver.perf.service.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import io.culver.perf.report.Quantity;
import io.culver.perf.report.Report;
import io.culver.perf.report.Samples;
import io.culver.perf.report.Unit;
import io.culver.perf.service.cassandra.CompactedTable.Shape;
import io.culver.testkit.cassandra.CassandraNode;
import io.culver.testkit.cassandra.CassandraProcess;
import io.culver.testkit.cassandra.CommitLogSync;
import io.culver.testkit.cassandra.Management;
import io.culver.testkit.cassandra.NodeSetting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Compares strategies of compaction by Cassandra's own counts. All sizes are a thousandth of the
 * usual ones, so a mebibyte stands for a gibibyte. Compactions end before the next flush.
 */
public final class Compactions {
    private static final String UNIFIED =
            "'class': 'UnifiedCompactionStrategy', 'target_sstable_size': '1MiB',"
                    + " 'min_sstable_size': '100KiB', 'scaling_parameters': ";

    /** The options of each strategy, by its column. */
    private static final List<Map.Entry<String, String>> STRATEGIES =
            List.of(
                    Map.entry(
                            Report.OURS,
                            UNIFIED + "'L4, L4, L4, L1000', 'flush_size_override': '2MiB'"),
                    Map.entry(
                            "Size-tiered",
                            "'class': 'SizeTieredCompactionStrategy', 'min_sstable_size': 51200"),
                    Map.entry("Unified, L10", UNIFIED + "'L10'"));

    private static final String EXECUTOR =
            "type=ThreadPools,path=internal,scope=CompactionExecutor,name=";
    private static final Duration POLL = Duration.ofMillis(20);

    private record Subject(String strategy, String shape, CompactedTable table) {}

    private final List<Subject> subjects = new ArrayList<>();
    private final Management node;
    private final Report report;

    private Compactions(CqlSession session, Management node, Report report) {
        this.node = node;
        this.report = report;
        session.execute(
                "CREATE KEYSPACE %s WITH durable_writes = false AND replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"
                        .formatted(CompactedTable.KEYSPACE));
        for (Shape shape : Shape.values()) {
            for (Map.Entry<String, String> strategy : STRATEGIES) {
                var table =
                        new CompactedTable(
                                session, "t" + subjects.size(), shape, strategy.getValue());
                subjects.add(
                        new Subject(
                                strategy.getKey(), shape.name().toLowerCase(Locale.ROOT), table));
            }
        }
    }

    /** Starts a Cassandra node, and fills each table with {@code mebibytes}, one for each flush. */
    public static void measure(int mebibytes, Report report)
            throws IOException, InterruptedException {
        var setting =
                new NodeSetting(
                        CommitLogSync.PERIODIC,
                        Map.of("compaction_throughput", "0MiB/s"),
                        NodeSetting.BRIEF);
        try (CassandraProcess process =
                        CassandraNode.ring(1, _ -> setting.managed(List.of())).getFirst();
                Management node = process.manage();
                CqlSession session = connect(process)) {
            new Compactions(session, node, report).run(mebibytes);
        }
    }

    private static CqlSession connect(CassandraNode node) {
        return CqlSession.builder()
                .addContactPoint(node.contactPoint())
                .withLocalDatacenter(node.datacenter())
                .withConfigLoader(
                        DriverConfigLoader.programmaticBuilder()
                                .withDuration(
                                        DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofMinutes(1))
                                .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                                .build())
                .build();
    }

    private void run(int mebibytes) throws IOException, InterruptedException {
        for (int i = 0; i < mebibytes; i++) {
            subjects.forEach(it -> it.table().grow());
            settle();
        }
        add("written by flushes", it -> it.mebibytes(node, "BytesFlushed"));
        add("written by compactions", it -> it.mebibytes(node, "CompactionBytesWritten"));
        add("largest compaction", CompactedTable::largestCompaction);
        for (Subject it : subjects) {
            report.remark(
                    it.strategy(),
                    String.format(
                            Locale.ROOT,
                            "%.1f SSTables for each read of a partition of %s",
                            it.table().read(node),
                            it.shape()));
        }
        subjects.forEach(it -> it.table().deleteHalf());
        settle();
        add("on disk after half is deleted", it -> it.mebibytes(node, "LiveDiskSpaceUsed"));
        node.nodetool("garbagecollect " + CompactedTable.KEYSPACE);
        settle();
        add("on disk after garbagecollect", it -> it.mebibytes(node, "LiveDiskSpaceUsed"));
    }

    /** Flushes, and waits until no compaction runs or waits. Each submits the next as it ends. */
    private void settle() throws IOException {
        node.flush(CompactedTable.KEYSPACE);
        do {
            LockSupport.parkNanos(POLL.toNanos());
        } while (node.metric(EXECUTOR + "PendingTasks", "Value") > 0
                || node.metric(EXECUTOR + "ActiveTasks", "Value") > 0);
    }

    private interface Figure {
        double of(CompactedTable table) throws IOException;
    }

    private void add(String name, Figure figure) throws IOException {
        for (Subject it : subjects) {
            report.add(
                    it.strategy(),
                    Quantity.of(it.shape() + ": " + name, Unit.MEBIBYTES),
                    Samples.of(figure.of(it.table())));
        }
    }
}
