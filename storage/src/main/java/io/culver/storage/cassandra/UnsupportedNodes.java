package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.NodeState;
import com.datastax.oss.driver.api.core.metadata.NodeStateListenerBase;
import com.datastax.oss.driver.api.core.session.Session;
import io.culver.storage.UnusableStoreException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds nodes that {@link StartupChecks} rejects, when they come up while the service runs: nodes
 * that were down at startup, are new, or were restarted with other settings. Also finds periodic
 * syncs, with which services of earlier versions started. The nodes take part in commits and cannot
 * be avoided, so the service continues, logs an error and counts them in a metric.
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

    /** The number of unsupported nodes that are up. Those that are down do no harm. */
    int count() {
        return (int) unsupported.stream().filter(UnsupportedNodes::isUp).count();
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
    }

    private boolean tryCheck(Node node, StartupChecks ready) {
        try {
            boolean isChecked = ready.checkNode(node);
            if (isChecked) {
                unsupported.remove(node);
            }
            return isChecked;
        } catch (UnusableStoreException unusable) {
            unsupported.add(node);
            log.atError()
                    .addKeyValue("node", node.getEndPoint())
                    .setCause(unusable)
                    .log("Cassandra node does not meet the requirements");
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
