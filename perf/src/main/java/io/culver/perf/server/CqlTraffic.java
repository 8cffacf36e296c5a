package io.culver.perf.server;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What Culver's processes sent to Cassandra and received from it, by table. */
public record CqlTraffic(Map<String, Count> tables) {
    public CqlTraffic {
        tables = Map.copyOf(tables);
    }

    /**
     * The traffic of one table, or of all.
     *
     * @param statements a batch, and each page of a result, is one
     * @param octets of the responses
     * @param rows of the responses
     */
    public record Count(long statements, long octets, long rows) {
        static final Count NONE = new Count(0, 0, 0);

        Count plus(Count other) {
            return new Count(
                    statements + other.statements, octets + other.octets, rows + other.rows);
        }

        private Count minus(Count other) {
            return new Count(
                    statements - other.statements, octets - other.octets, rows - other.rows);
        }
    }

    public Count total() {
        return tables.values().stream().reduce(Count.NONE, Count::plus);
    }

    /** What each node reads now and then, whatever its accounts do. */
    public Count ofNodes() {
        return of("grant_key").plus(of("registry"));
    }

    public Count of(String table) {
        return tables.getOrDefault(table, Count.NONE);
    }

    public CqlTraffic since(CqlTraffic earlier) {
        Map<String, Count> added = new TreeMap<>();
        tables.forEach((table, count) -> added.put(table, count.minus(earlier.of(table))));
        added.values().removeIf(Count.NONE::equals);
        return new CqlTraffic(added);
    }

    /** The statements of each table: {@code account_log 40, login 20}. */
    public String text() {
        return tables.isEmpty()
                ? "none"
                : new TreeMap<>(tables)
                        .entrySet().stream()
                                .map(it -> it.getKey() + " " + it.getValue().statements)
                                .collect(Collectors.joining(", "));
    }
}
