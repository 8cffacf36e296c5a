package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.Version;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.QueryExecutionException;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.UnusableStoreException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects clusters on which commits would not be linearizable, or quorum reads not monotonic. Each
 * message tells operators what to do.
 */
final class StartupChecks {
    private static final String SETTINGS =
            """
            SELECT name, value FROM system_views.settings
             WHERE name IN ('paxos_variant', 'commitlog_sync')
            """;
    private static final String REPLICATION =
            """
            SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = ?
            """;
    private static final String READ_REPAIR =
            """
            SELECT table_name, read_repair FROM system_schema.tables WHERE keyspace_name = ?
            """;

    /** The first versions of 4.1 and 5.0 without CASSANDRA-19617. */
    private static final Version OLDEST_4 = Objects.requireNonNull(Version.parse("4.1.6"));

    private static final Version OLDEST_5 = Objects.requireNonNull(Version.parse("5.0-rc1"));

    private static final Logger log = LoggerFactory.getLogger(StartupChecks.class);

    private final CqlSession session;
    private final CassandraConfig config;

    StartupChecks(CqlSession session, CassandraConfig config) {
        this.session = session;
        this.config = config;
    }

    /**
     * Checks all nodes before the keyspace is used. Periodic syncs are refused only for a new
     * keyspace, so that services that had them still start; {@link UnsupportedNodes} reports them.
     */
    void checkNodes() {
        Collection<Node> nodes = session.getMetadata().getNodes().values();
        if (nodes.stream().noneMatch(this::isLocal)) {
            String there =
                    nodes.stream()
                            .map(node -> String.valueOf(node.getDatacenter()))
                            .distinct()
                            .collect(Collectors.joining(", "));
            throw new UnusableStoreException(
                    "Cassandra has no data centre %s: set the local data centre to one of: %s"
                            .formatted(config.localDatacenter(), there));
        }
        if (config.access().login().isPresent()) {
            checkRoles();
        }
        boolean isNew = replication(config.keyspace()).isEmpty();
        for (Node node : nodes) {
            if (!checkNode(node, isNew)) {
                warnUnchecked(node);
            }
        }
    }

    /** Cassandra refuses all statements of a role whose permissions it cannot read. */
    private void checkRoles() {
        int replicas = replicas("system_auth");
        int needed = replicas(config.keyspace());
        if (replicas < needed) {
            log.atWarn()
                    .addKeyValue("replicas", replicas)
                    .addKeyValue("needed", needed)
                    .log(
                            "Cassandra's keyspace system_auth has too few replicas; the loss of one node can stop all mail");
        }
    }

    private boolean isLocal(Node node) {
        return config.localDatacenter().equals(node.getDatacenter());
    }

    /**
     * Checks a node's version, and its settings if it is in the data centre.
     *
     * @return false if the node did not return its settings
     */
    boolean checkNode(Node node) {
        return checkNode(node, true);
    }

    private boolean checkNode(Node node, boolean includesSync) {
        String name = node.getEndPoint().toString();
        checkVersion(name, node.getCassandraVersion());
        if (!isLocal(node)) {
            return true;
        }
        Optional<Map<String, String>> settings = settings(node);
        settings.ifPresent(found -> {
            checkPaxos(name, found.getOrDefault("paxos_variant", "unknown"));
            if (includesSync && !config.risks().periodicSync()) {
                checkSync(
                        name,
                        found.getOrDefault("commitlog_sync", "unknown"),
                        replicas(config.keyspace()));
            }
        });
        return settings.isPresent();
    }

    /** How many nodes of the data centre have each row, or will once there is a keyspace. */
    private int replicas(String keyspace) {
        return replication(keyspace)
                .map(it ->
                        it.getOrDefault(
                                config.localDatacenter(),
                                it.getOrDefault("replication_factor", "1")))
                .map(Integer::parseInt)
                .orElse(config.replicationFactor());
    }

    /** The replication of a keyspace, if it exists: a number for each data centre. */
    private Optional<Map<String, String>> replication(String keyspace) {
        return Optional.ofNullable(session.execute(REPLICATION, keyspace).one())
                .map(row -> row.getMap("replication", String.class, String.class));
    }

    /**
     * A node with periodic syncs forgets up to ten seconds of what it acknowledged when its machine
     * loses power. If another replica was down in that time, those that are left are a majority
     * that does not know the last commits, and replaces them.
     */
    static void checkSync(String node, String sync, int replicas) {
        if (!sync.equalsIgnoreCase("periodic")) {
            return;
        }
        if (replicas > 1) {
            throw new UnusableStoreException(
                    "Cassandra node %s has commitlog_sync: periodic, so a power cut can lose acknowledged mail: set commitlog_sync: batch in its cassandra.yaml and restart it"
                            .formatted(node));
        }
        log.atWarn()
                .addKeyValue("node", node)
                .log("Cassandra node has commitlog_sync: periodic; set group or batch");
    }

    static void checkVersion(String node, @Nullable Version version) {
        boolean isFit =
                version != null
                        && version.compareTo(OLDEST_4) >= 0
                        && (version.getMajor() < 5 || version.compareTo(OLDEST_5) >= 0);
        if (!isFit) {
            throw new UnusableStoreException(
                    "Cassandra node %s is version %s: upgrade it to 4.1.6, 5.0 or later. Only Apache Cassandra works; ScyllaDB and Amazon Keyspaces, which report 3.x, do not"
                            .formatted(node, version));
        }
    }

    static void checkPaxos(String node, String variant) {
        if (!variant.equals("v2")) {
            throw new UnusableStoreException(
                    "Cassandra node %s has paxos_variant: %s: set paxos_variant: v2 in its cassandra.yaml and restart it"
                            .formatted(node, variant));
        }
    }

    static void checkReadRepair(String keyspace, String table, String readRepair) {
        if (!readRepair.equalsIgnoreCase("BLOCKING")) {
            throw new UnusableStoreException(
                    "Cassandra table %s.%s has read_repair %s: ALTER TABLE %s.%s WITH read_repair = 'BLOCKING'"
                            .formatted(keyspace, table, readRepair, keyspace, table));
        }
    }

    void checkTables() {
        for (Row row : session.execute(READ_REPAIR, config.keyspace())) {
            checkReadRepair(
                    config.keyspace(),
                    String.valueOf(row.getString("table_name")),
                    String.valueOf(row.getString("read_repair")));
        }
    }

    /**
     * Rejects a data centre other than that of the nodes before. Each data centre has a majority of
     * its own, so both would acknowledge the next change of an account, and one of them is lost.
     *
     * @throws UnreachableStoreException while the home can be neither read nor recorded
     */
    void checkHome() {
        if (config.risks().severalDatacenters()) {
            return;
        }
        String home;
        try {
            home =
                    new HomeTable(session, new Keyspace(config.keyspace()))
                            .findOrClaim(config.localDatacenter());
        } catch (QueryExecutionException | DriverTimeoutException | AllNodesFailedException e) {
            throw new UnreachableStoreException(
                    "Cannot read or record the data centre in which Cassandra keyspace %s is used: the first start needs most replicas of all its data centres; see nodetool status (%s)"
                            .formatted(config.keyspace(), e.getMessage()),
                    e);
        }
        if (!home.equals(config.localDatacenter())) {
            throw new UnusableStoreException(
                    "Cassandra keyspace %s is used in data centre %s, and cannot be used in %s, too: set the local data centre to %s"
                            .formatted(config.keyspace(), home, config.localDatacenter(), home));
        }
    }

    /**
     * Reads a node's settings; absent if it does not answer, so that a node that is down does not
     * prevent the start.
     */
    private Optional<Map<String, String>> settings(Node node) {
        try {
            Map<String, String> settings = new HashMap<>();
            for (Row row : session.execute(SimpleStatement.newInstance(SETTINGS).setNode(node))) {
                settings.put(
                        String.valueOf(row.getString("name")),
                        String.valueOf(row.getString("value")));
            }
            return Optional.of(settings);
        } catch (AllNodesFailedException | DriverTimeoutException e) {
            log.atDebug()
                    .addKeyValue("node", node.getEndPoint())
                    .setCause(e)
                    .log("Cassandra node did not return its settings");
            return Optional.empty();
        }
    }

    static void warnUnchecked(Node node) {
        log.atWarn()
                .addKeyValue("node", node.getEndPoint())
                .log(
                        "Cassandra node does not answer; its version and settings are checked when it comes up");
    }

    /**
     * Whether a ring of several nodes keeps each row once. By the driver's metadata, so it sends
     * nothing.
     */
    private boolean hasSingleReplica(int replicas) {
        return replicas < 2
                && session.getMetadata().getNodes().values().stream().filter(this::isLocal).count()
                        > 1;
    }

    /**
     * Such a keyspace still starts, as it has its mail. The alert lasts until a start finds more
     * replicas.
     */
    void watchReplicas(MeterRegistry meters) {
        int replicas = replicas(config.keyspace());
        if (hasSingleReplica(replicas)) {
            log.atWarn()
                    .addKeyValue("keyspace", config.keyspace())
                    .log(
                            "Cassandra keeps one replica on a ring of several nodes; one lost disk loses mail");
        }
        Gauge.builder("culver_cassandra_single_replica", () -> hasSingleReplica(replicas) ? 1 : 0)
                .register(meters);
    }
}
