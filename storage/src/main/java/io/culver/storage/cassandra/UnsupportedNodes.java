package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import com.datastax.oss.driver.api.core.metadata.NodeStateListenerBase;
import com.datastax.oss.driver.api.core.session.Session;
import io.culver.storage.StoreRisk;
import io.culver.storage.UnusableStoreException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds nodes that have faults, or that {@link StartupChecks} rejects, while the service runs: at
 * its start, and whenever a node comes up. The nodes take part in commits and cannot be avoided, so
 * the service continues, logs an error and counts them in a metric.
 */
final class UnsupportedNodes extends NodeStateListenerBase {
    /** Attempts to check a node that is up but does not answer yet. */
    private static final int TRIES = 10;

    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(UnsupportedNodes.class);

    private final CassandraConfig config;
    private final Set<Node> unsupported = ConcurrentHashMap.newKeySet();

    /** Null until the session is ready and after it was closed. */
    private volatile @Nullable StartupChecks checks;

    /** Creates a listener for one session. */
    UnsupportedNodes(CassandraConfig config) {
        this.config = config;
    }

    /** The unsupported nodes that are up. Those that are down do no harm. */
    List<StoreRisk> risks() {
        return unsupported.stream()
                .filter(UnsupportedNodes::isUp)
                .map(CqlClient::addressOf)
                .sorted()
                .map(it -> new StoreRisk(StoreRisk.Kind.UNFIT_NODE, it))
                .toList();
    }

    int count() {
        return risks().size();
    }

    private static boolean isUp(Node node) {
        return node.getState() == NodeState.UP;
    }

    @Override
    public void onSessionReady(Session session) {
        checks = new StartupChecks((CqlSession) session, config);
        // Some nodes may have come up since the checks at startup, which also accept more.
        session.getMetadata().getNodes().values().stream()
                .filter(UnsupportedNodes::isUp)
                .forEach(this::onUp);
    }

    /**
     * Checks the node on another thread, as this one is the driver's. A node without an id is one
     * of the {@link ContactPoints}, which the driver is about to identify.
     */
    @Override
    public void onUp(Node node) {
        if (checks != null && node.getHostId() != null) {
            Thread.ofVirtual().name("cassandra-check").start(() -> check(node));
        }
    }

    private void check(Node node) {
        for (int i = 0; i < TRIES; i++) {
            StartupChecks ready = checks;
            if (ready == null || tryCheck(node, ready)) {
                return;
            }
            LockSupport.parkNanos(BETWEEN_TRIES.toNanos());
        }
        StartupChecks.warnUnchecked(node);
        // A faulty release is most dangerous while it is too busy to answer.
        Optional.ofNullable(checks)
                .map(it -> it.faultsOfSilent(node))
                .filter(it -> !it.isEmpty())
                .ifPresent(it -> note(node, it));
    }

    private boolean tryCheck(Node node, StartupChecks ready) {
        try {
            Optional<List<String>> faults = ready.faultsOf(node);
            faults.ifPresent(it -> note(node, it));
            return faults.isPresent();
        } catch (UnusableStoreException unusable) {
            note(node, List.of(String.valueOf(unusable.getMessage())));
            return true;
        } catch (DriverException | IllegalStateException e) {
            // The node refused the request, or the session was closed.
            log.atDebug()
                    .addKeyValue("node", node.getEndPoint())
                    .setCause(e)
                    .log("Cassandra node could not be checked yet");
            return false;
        }
    }

    private void note(Node node, List<String> faults) {
        if (faults.isEmpty()) {
            unsupported.remove(node);
            return;
        }
        unsupported.add(node);
        log.atError()
                .addKeyValue("node", node.getEndPoint())
                .addKeyValue("reason", String.join(". ", faults))
                .log("Cassandra node does not meet the requirements");
    }

    @Override
    public void onRemove(Node node) {
        unsupported.remove(node);
    }

    /** Stops all checks, as the session is closing. */
    @Override
    public void close() {
        checks = null;
    }
}
