package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.Version;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import com.datastax.oss.driver.api.core.servererrors.QueryExecutionException;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.storage.UnreachableStoreException;
import io.culver.storage.UnusableStoreException;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects clusters on which commits would not be linearizable, or quorum reads not monotonic. Also
 * finds <em>faults</em>: releases and settings that can lose acknowledged mail. Each message tells
 * operators what to do. ADR 0118
 */
final class StartupChecks {
    private static final String SETTINGS =
            """
            SELECT name, value FROM system_views.settings
             WHERE name IN ('paxos_variant', 'commitlog_sync')
            """;
    private static final String RELEASE =
            """
            SELECT release_version FROM system.local
            """;
    private static final String KEYSPACE =
            """
            SELECT replication, durable_writes FROM system_schema.keyspaces WHERE keyspace_name = ?
            """;
    private static final String READ_REPAIR =
            """
            SELECT table_name, read_repair FROM system_schema.tables WHERE keyspace_name = ?
            """;

    /** In one refusal. The nodes of a large ring usually all have the same. */
    private static final int FAULTS_NAMED = 3;

    private static final Logger log = LoggerFactory.getLogger(StartupChecks.class);

    private final CqlSession session;
    private final CassandraConfig config;

    StartupChecks(CqlSession session, CassandraConfig config) {
        this.session = session;
        this.config = config;
    }

    /**
     * Checks all nodes before the keyspace is used. Faults are refused only for a new keyspace:
     * where there is mail, a refusal would take it from its users, and {@link UnsupportedNodes}
     * reports them instead.
     *
     * @param isRestore whether the keyspace gets its mail from a backup
     * @return the faults that were not refused
     */
    @CanIgnoreReturnValue
    List<String> checkNodes(boolean isRestore) {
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
        List<String> faults = new ArrayList<>();
        List<Node> silent = new ArrayList<>();
        for (Node node : nodes) {
            faultsOf(node).ifPresentOrElse(faults::addAll, () -> silent.add(node));
        }
        silent.forEach(it -> faults.addAll(faultsOfSilent(it)));
        boolean isDoubtful = silent.stream().anyMatch(it -> it.getState() == NodeState.UP);
        if ((isDoubtful || !faults.isEmpty()) && !isRestore && isNew()) {
            throw refusalOfNewKeyspace(faults);
        }
        silent.forEach(StartupChecks::warnUnchecked);
        return faults.stream().distinct().toList();
    }

    /** A keyspace that an administrator has created is new, too, until Culver has used it. */
    private boolean isNew() {
        return !new SchemaVersionTable(session, new Keyspace(config.keyspace())).hasAny();
    }

    private UnusableStoreException refusalOfNewKeyspace(List<String> faults) {
        if (faults.isEmpty()) {
            return new UnreachableStoreException(
                    "Keyspace %s is new, and a Cassandra node that is up has not returned its settings yet"
                            .formatted(config.keyspace()));
        }
        String named = faults.stream().limit(FAULTS_NAMED).collect(Collectors.joining(". "));
        int more = faults.size() - FAULTS_NAMED;
        return new UnusableStoreException(
                "Keyspace %s is new, and is refused. %s%s"
                        .formatted(
                                config.keyspace(),
                                named,
                                more > 0 ? ". Further faults of nodes: " + more : ""));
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
     * The faults of a node. Those of other data centres have none, as they neither answer nor
     * acknowledge statements.
     *
     * @return empty if the node did not return its settings
     * @throws UnusableStoreException if no commit can rely on the node
     */
    Optional<List<String>> faultsOf(Node node) {
        String name = node.getEndPoint().toString();
        Releases.requireUsable(name, node.getCassandraVersion());
        if (!isLocal(node)) {
            return Optional.of(List.of());
        }
        Optional<Map<String, String>> settings = settings(node);
        if (settings.isEmpty()) {
            return Optional.empty();
        }
        // After an upgrade, the node itself is the first to know its release.
        Version own = Releases.requireUsable(name, Version.parse(settings.get().get("release")));
        checkPaxos(name, settings.get().getOrDefault("paxos_variant", "unknown"));
        List<String> faults = faultsOf(name, own, settings.get(), config.risks());
        if (keyspace(config.keyspace())
                .filter(it -> !it.getBoolean("durable_writes"))
                .isPresent()) {
            faults.add(
                    "Cassandra keyspace %s has no commit log, so a crash can lose acknowledged mail: ALTER KEYSPACE %s WITH durable_writes = true"
                            .formatted(config.keyspace(), config.keyspace()));
        }
        return Optional.of(faults);
    }

    /** The faults of a node that does not answer. The other nodes know its release. */
    List<String> faultsOfSilent(Node node) {
        String name = node.getEndPoint().toString();
        return Optional.ofNullable(node.getCassandraVersion())
                .map(it -> faultsOf(name, it, Map.of(), config.risks()))
                .orElse(List.of());
    }

    /**
     * A node with periodic syncs forgets up to ten seconds of what it acknowledged when its machine
     * loses power. Further replicas do not make that safe: if one was down in that time, those that
     * are left are a majority that does not know the last commits, and replaces them.
     */
    static List<String> faultsOf(
            String node, Version version, Map<String, String> settings, AcceptedRisks risks) {
        List<String> faults = new ArrayList<>();
        if (Releases.isFaulty(version)) {
            faults.add(
                    "Cassandra node %s is version %s, which can lose acknowledged mail: %s"
                            .formatted(node, version, Releases.UPGRADE));
        }
        if ("periodic".equalsIgnoreCase(settings.get("commitlog_sync")) && !risks.periodicSync()) {
            faults.add(
                    "Cassandra node %s has commitlog_sync: periodic, so a power cut can lose acknowledged mail: set commitlog_sync: batch in its cassandra.yaml and restart it"
                            .formatted(node));
        }
        return faults;
    }

    /** How many nodes of the data centre have each row, or will once there is a keyspace. */
    private int replicas(String keyspace) {
        return keyspace(keyspace)
                .map(row -> row.getMap("replication", String.class, String.class))
                .map(it ->
                        it.getOrDefault(
                                config.localDatacenter(),
                                it.getOrDefault("replication_factor", "1")))
                .map(Integer::parseInt)
                .orElseGet(() -> config.replicasAmong(session.getMetadata().getNodes().values()));
    }

    private Optional<Row> keyspace(String name) {
        return Optional.ofNullable(Answers.execute(session, KEYSPACE, name).one());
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
        for (Row row : Answers.execute(session, READ_REPAIR, config.keyspace())) {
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
     * Reads a node's settings and its {@code release}; absent if it does not answer, so that a node
     * that is down does not prevent the start.
     */
    private Optional<Map<String, String>> settings(Node node) {
        try {
            Map<String, String> settings = new HashMap<>();
            for (Row row :
                    Answers.execute(session, SimpleStatement.newInstance(SETTINGS).setNode(node))) {
                settings.put(
                        String.valueOf(row.getString("name")),
                        String.valueOf(row.getString("value")));
            }
            Row local =
                    Answers.execute(session, SimpleStatement.newInstance(RELEASE).setNode(node))
                            .one();
            settings.put("release", Columns.text(Objects.requireNonNull(local), "release_version"));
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
