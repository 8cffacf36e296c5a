package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.config.DriverExecutionProfile;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.servererrors.CoordinatorException;
import com.datastax.oss.driver.api.core.session.Request;
import com.datastax.oss.driver.api.core.session.Session;
import com.datastax.oss.driver.internal.core.loadbalancing.DefaultLoadBalancingPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The driver's default load balancing, but with unresponsive and slow nodes last. The driver itself
 * avoids a node only when ten requests wait for it; an account has one commit at a time.
 */
public final class UnresponsiveNodesLast extends DefaultLoadBalancingPolicy {
    /**
     * Time after which a node with pending requests and no answers counts as unresponsive: longer
     * than usual garbage collection pauses of Cassandra.
     */
    static final Duration UNRESPONSIVE_AFTER = Duration.ofSeconds(1);

    /** A late answer counts as much as this many timely ones. */
    private static final int LATE_WEIGHT = 4;

    /** The lateness of a busy cluster: five late answers in a row, or more than a fifth. */
    private static final int BUSY = 5 * LATE_WEIGHT;

    private final AtomicInteger lateness = new AtomicInteger();
    private final UnresponsiveNodes<Node> pending = new UnresponsiveNodes<>();
    private volatile Set<Node> slow = Set.of();
    private volatile @Nullable ContactPoints contactPoints; // null until the session is connected
    private volatile @Nullable Session session; // the driver uses one session per policy

    /** Called by the driver. */
    public UnresponsiveNodesLast(DriverContext context, String profile) {
        super(context, profile);
    }

    @Override
    public void init(Map<UUID, Node> nodes, DistanceReporter reporter) {
        super.init(nodes, reporter);
        contactPoints = new ContactPoints(context);
    }

    static UnresponsiveNodesLast of(Session session) {
        return (UnresponsiveNodesLast)
                session.getContext().getLoadBalancingPolicy(DriverExecutionProfile.DEFAULT_NAME);
    }

    /**
     * @param request null for the driver's own connection, by which it learns of nodes
     */
    @Override
    public Queue<Node> newQueryPlan(@Nullable Request request, @Nullable Session session) {
        if (request == null) {
            ContactPoints last = contactPoints;
            return last != null && getLiveNodes().dc(getLocalDatacenter()).isEmpty()
                    ? last.nodes()
                    : super.newQueryPlan(null, null);
        }
        this.session = session;
        Queue<Node> plan = super.newQueryPlan(request, session);
        Set<Node> unresponsive = unresponsive();
        Set<Node> passedOver = slow;
        if (unresponsive.isEmpty() && passedOver.isEmpty()) {
            return plan;
        }
        List<Node> last = new ArrayList<>();
        Queue<Node> ordered = new ConcurrentLinkedQueue<>();
        for (Node node = plan.poll(); node != null; node = plan.poll()) {
            (unresponsive.contains(node) || passedOver.contains(node) ? last : ordered).add(node);
        }
        ordered.addAll(last);
        return ordered;
    }

    /** The nodes of this datacenter that are up, in a fixed order. */
    List<Node> liveNodes() {
        return getLiveNodes().dc(getLocalDatacenter()).stream()
                .sorted(Comparator.comparing(it -> it.getEndPoint().toString()))
                .toList();
    }

    /** Asks these nodes last from now on, as they are far slower than the others. */
    void passOver(Set<Node> nodes) {
        slow = nodes;
    }

    boolean isPassedOver(Node node) {
        return slow.contains(node);
    }

    /** Whether some node is unresponsive while most others are not. */
    boolean isAnyUnresponsive() {
        return !unresponsive().isEmpty();
    }

    private Set<Node> unresponsive() {
        long now = nanoTime();
        Session asking = session;
        return asking == null
                ? Set.of()
                : pending.unresponsiveSince(
                        now - UNRESPONSIVE_AFTER.toNanos(),
                        now,
                        getLiveNodes().dc(getLocalDatacenter()),
                        node -> getInFlight(node, asking) > 0);
    }

    @Override
    public void onNodeSuccess(
            Request request,
            long latency,
            DriverExecutionProfile profile,
            Node node,
            String prefix) {
        super.onNodeSuccess(request, latency, profile, node, prefix);
        pending.answered(node);
        int change = latency >= UNRESPONSIVE_AFTER.toNanos() ? LATE_WEIGHT : -1;
        lateness.updateAndGet(it -> Math.clamp((long) it + change, 0, 2 * BUSY));
    }

    /** Whether the cluster is busy. A node that hangs does not count, as it sends no answers. */
    boolean areManyAnswersLate() {
        return lateness.get() >= BUSY;
    }

    /** Only an error reported by the node itself counts as an answer, not a closed connection. */
    @Override
    public void onNodeError(
            Request request,
            Throwable error,
            long latency,
            DriverExecutionProfile profile,
            Node node,
            String prefix) {
        super.onNodeError(request, error, latency, profile, node, prefix);
        if (error instanceof CoordinatorException) {
            pending.answered(node);
        }
    }

    @Override
    public void onRemove(Node node) {
        super.onRemove(node);
        pending.answered(Objects.requireNonNull(node));
    }
}
