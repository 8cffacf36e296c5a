package io.culver.perf.ageing.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.testkit.cassandra.Management;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table with the rows of new mail, each of which is deleted after 13 days. A mebibyte stands for
 * 8 GiB of a node.
 */
public final class PlantedMail {
    private static final int ROWS = 8;
    private static final int OCTETS = 128 * 1024;
    private static final Duration LIFE = Duration.ofDays(13);

    /** The levels of unified compaction that are smaller than a flush at this scale. */
    private static final int SMALL_LEVELS = 3;

    private final AgedNode node;
    private final Consumer<Duration> jump;
    private final Random random = new Random(1);
    private int tables;

    /**
     * What a run has seen.
     *
     * @param peak of the files, as a multiple of the live rows, while no compaction ran
     * @param writes how often compactions wrote each octet
     */
    public record Factors(double peak, double writes) {}

    public PlantedMail(AgedNode node, Consumer<Duration> jump) {
        this.node = node;
        this.jump = jump;
        node.session()
                .execute(
                        "CREATE KEYSPACE planted WITH durable_writes = false AND replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
    }

    /** The compaction that Culver has given its {@code blob_chunk}, at this scale. */
    public Map<String, String> compactionIn(String keyspace) {
        Row table =
                node.row(
                        "SELECT compaction FROM system_schema.tables WHERE table_name = 'blob_chunk' AND keyspace_name = '"
                                + keyspace
                                + "'");
        Map<String, String> options =
                new HashMap<>(Objects.requireNonNull(table.getMap(0, String.class, String.class)));
        if (options.replace("flush_size_override", "128MiB", "1MiB")) {
            options.computeIfPresent(
                    "scaling_parameters",
                    (_, it) -> it.split(", ", SMALL_LEVELS + 1)[SMALL_LEVELS]);
        }
        return options;
    }

    /** Flushes one mebibyte at a time, for five lives of a row. */
    public Factors run(Map<String, String> compaction, int liveMebibytes) throws IOException {
        String name = "t" + tables++;
        String options =
                compaction.entrySet().stream()
                        .map(it -> "'%s': '%s'".formatted(it.getKey(), it.getValue()))
                        .collect(Collectors.joining(", "));
        node.session()
                .execute(
                        "CREATE TABLE planted.%s (id int, chunk int, octets blob, PRIMARY KEY (id, chunk)) WITH compaction = {%s}"
                                .formatted(name, options));
        String metric = "type=Table,keyspace=planted,scope=" + name + ",name=";
        try (Management beans = node.manage()) {
            double peak = 0;
            for (int flush = 0; flush < 5 * liveMebibytes; flush++) {
                node.plant(
                        "INSERT INTO planted." + name + " (id, chunk, octets) VALUES (?, 0, ?)",
                        ids(flush).map(it -> List.of(it, octets())));
                node.plant(
                        "DELETE FROM planted." + name + " WHERE id = ? AND chunk < 1",
                        ids(flush - liveMebibytes).filter(it -> it >= 0).map(List::of));
                AgedNode.settle(beans, "planted");
                peak = Math.max(peak, (double) beans.metric(metric + "LiveDiskSpaceUsed", "Count"));
                jump.accept(LIFE.dividedBy(liveMebibytes));
            }
            return new Factors(
                    peak / liveMebibytes / ROWS / OCTETS,
                    (double) beans.metric(metric + "CompactionBytesWritten", "Count")
                            / beans.metric(metric + "BytesFlushed", "Count"));
        }
    }

    private static Stream<Integer> ids(int flush) {
        return IntStream.range(flush * ROWS, (flush + 1) * ROWS).boxed();
    }

    private ByteBuffer octets() {
        byte[] octets = new byte[OCTETS];
        random.nextBytes(octets);
        return ByteBuffer.wrap(octets);
    }
}
