package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import io.culver.model.Octets;
import io.culver.model.Release;
import io.culver.model.privacy.PrivateNetworks;
import io.culver.storage.UnusableStoreException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what a backup and a restore must know of a cluster, without creating the keyspace. All
 * methods fail with {@link UnusableStoreException} if Cassandra does not answer.
 */
public final class ClusterSurvey implements AutoCloseable {
    private static final String LOCAL =
            """
            SELECT cluster_name, partitioner, toTimestamp(now()) AS time FROM system.local
            """;
    private static final String DIRECTORIES =
            """
            SELECT value FROM system_views.settings WHERE name = 'data_file_directories'
            """;
    private static final String TABLES =
            """
            SELECT table_name, id, gc_grace_seconds FROM system_schema.tables WHERE keyspace_name = ?
            """;
    private static final String REGISTRY_ROW =
            """
            SELECT value FROM registry WHERE section = ? AND name = ?
            """;

    /** Releases of Cassandra differ in the name. */
    private static final String INTERNODE_ENCRYPTION =
            """
            SELECT value FROM system_views.settings
             WHERE name IN ('server_encryption_options.internode_encryption', 'server_encryption_options_internode_encryption')
            """;

    private static final String VERSIONS = "schema_version";

    /** Added to {@code gc_grace_seconds}, so that the usual value is known after a failure. */
    private static final int DECADES = 1_000_000_000;

    private final CassandraConfig config;
    private final CqlSession session;
    private final SchemaVersionTable versions;

    /** Connects, and fails as {@link CassandraCluster#open}. */
    public ClusterSurvey(CassandraConfig config) {
        this.config = config;
        session = new Connector(config).connectToChangeTheSchema();
        versions = new SchemaVersionTable(session, new Keyspace(config.keyspace()));
    }

    /**
     * A node of the data centre.
     *
     * @param address by which other nodes know it
     * @param directories its {@code data_file_directories}
     */
    public record Member(UUID id, String address, List<String> directories) {
        public Member {
            directories = List.copyOf(directories);
        }
    }

    /** Whether this version of Culver knows a number of {@link #schemaVersions}. */
    public static boolean isKnown(int schemaVersion) {
        return SchemaMigrator.isKnown(schemaVersion);
    }

    /** Whether a keyspace with these versions has had a legal hold, or an officer. */
    public static boolean hasHolds(List<Integer> schemaVersions) {
        return schemaVersions.contains(SchemaMigrator.HAS_HOLDS);
    }

    /** The mark of a keyspace with these versions; empty if releases before 0.7 can open it. */
    public static Optional<Release> markOf(List<Integer> schemaVersions) {
        return SchemaMigrator.markedReleases()
                .filter(it -> schemaVersions.contains(SchemaMigrator.markOf(it)))
                .max(Comparator.naturalOrder());
    }

    /**
     * Checks the nodes as a start does, and fails where that would be refused.
     *
     * @param isRestore whether the keyspace gets its mail from a backup
     * @return the faults that can lose mail, but with which Culver starts; each says what to do
     */
    public List<String> checkNodes(boolean isRestore) {
        return read(() -> new StartupChecks(session, config).checkNodes(isRestore));
    }

    public String name() {
        return Columns.text(local(), "cluster_name");
    }

    /** The name of the partitioner's class. */
    public String partitioner() {
        return Columns.text(local(), "partitioner");
    }

    /** The time by a node's clock. */
    public Instant now() {
        return Columns.instant(local(), "time");
    }

    private Row local() {
        return read(() -> Objects.requireNonNull(Answers.execute(session, LOCAL).one()));
    }

    /** All nodes of the data centre, by address. Fails, and names the node, if one is down. */
    public List<Member> members() {
        return nodes().map(this::member).sorted(Comparator.comparing(Member::address)).toList();
    }

    /** The ids of all nodes of the data centre, up or down. */
    public Set<UUID> memberIds() {
        return nodes().map(ClusterSurvey::id).collect(Collectors.toSet());
    }

    private Stream<Node> nodes() {
        return session.getMetadata().getNodes().values().stream()
                .filter(it -> config.localDatacenter().equals(it.getDatacenter()));
    }

    private static UUID id(Node node) {
        return Objects.requireNonNull(node.getHostId());
    }

    private Member member(Node node) {
        String address =
                node.getBroadcastAddress()
                        .map(InetSocketAddress::getAddress)
                        .orElseThrow()
                        .getHostAddress();
        config.access().require(node);
        try {
            Row row =
                    Answers.execute(session, SimpleStatement.newInstance(DIRECTORIES).setNode(node))
                            .one();
            return new Member(
                    id(node), address, paths(Columns.text(Objects.requireNonNull(row), "value")));
        } catch (AllNodesFailedException | DriverTimeoutException e) {
            throw new UnusableStoreException(
                    "Cassandra node %s is down: start it, or remove it from the cluster"
                            .formatted(address),
                    e);
        } catch (DriverException e) {
            throw new StartFailure(config, e).whileOpening();
        }
    }

    /**
     * Fails if {@code sstableloader} would stream mail in plain outside the private networks. It
     * uses the port on which the nodes call each other, which the TLS of clients does not cover.
     */
    public void requireProtectedStreams() {
        for (Node node : nodes().toList()) {
            InetAddress address = node.getBroadcastAddress().orElseThrow().getAddress();
            if (!config.access().networks().contains(address) && !encryptsStreams(node)) {
                throw new UnusableStoreException(
                        "the loader would send mail in plain to Cassandra node %s: add its network to %s, or set internode_encryption: all in its cassandra.yaml"
                                .formatted(address.getHostAddress(), PrivateNetworks.SETTING));
            }
        }
    }

    private boolean encryptsStreams(Node node) {
        var select = SimpleStatement.newInstance(INTERNODE_ENCRYPTION).setNode(node);
        return read(() -> Answers.execute(session, select).all()).stream()
                .anyMatch(it -> "all".equalsIgnoreCase(it.getString("value")));
    }

    /** Versions of Cassandra write a list as {@code [a, b]} or as {@code ["a","b"]}. */
    static List<String> paths(String list) {
        return Stream.of(list.replaceAll("^\\[|]$", "").split(",", -1))
                .map(it -> it.strip().replaceAll("^\"|\"$", ""))
                .toList();
    }

    /** The ids of the keyspace's tables, by name; none if there is no such keyspace. */
    public Map<String, UUID> tables() {
        Map<String, UUID> tables = new TreeMap<>();
        for (Row row : read(() -> Answers.execute(session, TABLES, config.keyspace()).all())) {
            tables.put(Columns.text(row, "table_name"), Columns.uuid(row, "id"));
        }
        return tables;
    }

    /** The versions that the keyspace has recorded; none if Culver has never used it. */
    public List<Integer> schemaVersions() {
        return tables().containsKey(VERSIONS) ? read(versions::list) : List.of();
    }

    /** The backup whose restore into the keyspace has begun and not ended. */
    public Optional<UUID> restoring() {
        return tables().containsKey(VERSIONS)
                ? read(() -> versions.find(SchemaMigrator.RESTORING))
                        .map(SchemaVersionTable.Work::runner)
                : Optional.empty();
    }

    /** The value of a row of the registry; absent also if the keyspace has no registry. */
    public Optional<Octets> registryValue(String section, String name) {
        if (!tables().containsKey("registry")) {
            return Optional.empty();
        }
        String select = new Keyspace(config.keyspace()).qualify(REGISTRY_ROW);
        return read(() ->
                        Optional.ofNullable(Answers.execute(session, select, section, name).one()))
                .map(it -> Columns.octets(it, "value"));
    }

    /** The {@code gc_grace_seconds} of the keyspace's tables, by name. */
    private Map<String, Integer> graceSeconds() {
        Map<String, Integer> tables = new TreeMap<>();
        for (Row row : read(() -> Answers.execute(session, TABLES, config.keyspace()).all())) {
            tables.put(Columns.text(row, "table_name"), row.getInt("gc_grace_seconds"));
        }
        return tables;
    }

    /**
     * Keeps compactions from dropping the tombstones of these tables, or lets them again. Can be
     * repeated. Meanwhile the tables take no conditional writes: Cassandra would refuse their time
     * to live.
     */
    public void keepTombstones(List<String> tables, boolean keeps) {
        Map<String, Integer> wanted = new TreeMap<>();
        graceSeconds()
                .forEach((table, seconds) -> {
                    if (tables.contains(table) && keeps != (seconds >= DECADES)) {
                        wanted.put(table, keeps ? seconds + DECADES : seconds - DECADES);
                    }
                });
        try {
            new SchemaMigrator(session, config).setGraceSeconds(wanted);
        } catch (DriverException e) {
            throw new StartFailure(config, e).whileOpening();
        }
    }

    /** Lets other processes use the keyspace into which this backup was restored. */
    public void finishRestore(UUID backup) {
        try {
            versions.delete(SchemaMigrator.RESTORING, backup);
        } catch (DriverException e) {
            throw new StartFailure(config, e).whileOpening();
        }
    }

    private <T> T read(Supplier<T> statement) {
        try {
            return statement.get();
        } catch (DriverException e) {
            throw new StartFailure(config, e).whileOpening();
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
