package io.culver.standalone.backup;

import io.culver.storage.cassandra.ClusterSurvey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * What a backup must contain, as found before its first snapshot. Stored as JSON.
 *
 * @param cluster Cassandra's {@code cluster_name}
 * @param milliseconds the beginning, by Cassandra's clock
 * @param schema the keyspace's schema versions
 * @param tables their ids by name
 */
record Plan(
        UUID id,
        String cluster,
        String partitioner,
        String keyspace,
        long milliseconds,
        List<Integer> schema,
        Map<String, UUID> tables,
        List<ClusterSurvey.Member> nodes) {
    /**
     * The order of the snapshots. What a row refers to was written before it and is deleted much
     * later, so it is in a later step. All other tables follow the chunks: so metas show which
     * chunks the logs do not know. Labels and slim metas are last: they replace rows that were
     * deleted before.
     */
    private static final List<Set<String>> ORDER =
            List.of(
                    Set.of("login", "account_name", "credential"),
                    Set.of("account_log"),
                    Set.of("account_object", "index_manifest"),
                    Set.of("blob_chunk"),
                    Set.of(),
                    Set.of("parcel", "slim_meta"));

    static final int STEPS = ORDER.size();

    /** Tables that a restore does not load: the new keyspace has its own, and no sessions. */
    private static final Set<String> NOT_LOADED =
            Set.of("schema_version", "home", "grant_key", "session_end");

    /** Every change that was acknowledged before this time is in the backup. */
    Instant begun() {
        return Instant.ofEpochMilli(milliseconds);
    }

    /** The step in which a table is copied, from 1. */
    static int step(String table) {
        return IntStream.range(0, ORDER.size())
                        .filter(it -> ORDER.get(it).contains(table))
                        .findFirst()
                        .orElse(ORDER.indexOf(Set.of()))
                + 1;
    }

    List<String> tablesOf(int step) {
        return tables.keySet().stream().filter(it -> step(it) == step).sorted().toList();
    }

    List<String> loadedTables() {
        return tables.keySet().stream().filter(it -> !NOT_LOADED.contains(it)).sorted().toList();
    }

    /**
     * A keyspace that is created again gets new ids for its tables, except for one whose id follows
     * from the keyspace's name.
     */
    boolean isOfSameKeyspace(Plan other) {
        return cluster.equals(other.cluster)
                && tables.entrySet().stream()
                        .anyMatch(it ->
                                !it.getKey().equals("schema_version")
                                        && other.tables.containsValue(it.getValue()));
    }

    /** The name of all its snapshots. */
    String tag() {
        return "culver-" + id.toString().substring(0, 8);
    }

    /** The directory of a table's snapshot, below that of the keyspace or of a node's copy. */
    String snapshot(String table) {
        return directory(table) + "/snapshots/" + tag();
    }

    String directory(String table) {
        return directory(table, Objects.requireNonNull(tables.get(table)));
    }

    /** The name that Cassandra gives the directory of a table. */
    static String directory(String table, UUID id) {
        return table + "-" + id.toString().replace("-", "");
    }
}
