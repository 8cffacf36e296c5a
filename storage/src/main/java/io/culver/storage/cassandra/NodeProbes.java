package io.culver.storage.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.internal.core.context.InternalDriverContext;
import io.culver.runtime.probe.Delays;
import io.culver.runtime.probe.Latency;
import io.culver.runtime.probe.Outliers;
import io.culver.runtime.probe.Slowness;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Probes the Cassandra nodes of this datacenter with small reads. That shows how this process finds
 * the store, and which coordinators are slow. It uses only the driver's threads, so a costly
 * request of a user does not delay it. Thread-safe.
 */
final class NodeProbes {
    /** No such section exists. Each has other replicas. */
    private static final String READ =
            """
            SELECT name AS probe FROM registry WHERE section = ? LIMIT 1
            """;

    private static final String CLOCK =
            """
            SELECT toUnixTimestamp(now()) AS probe FROM system.local
            """;

    /** A later answer says too little about a node's clock. */
    private static final Duration CLOCK_TIME = Duration.ofSeconds(2);

    /** Nodes that are probed in turn in each tick. Those that seem slow are probed in each. */
    private static final int IN_TURN = 4;

    private final CqlSession session;
    private final UnresponsiveNodesLast policy;
    private final PreparedStatement read;
    private final PreparedStatement clock;
    private final Delays store = new Delays();
    private final Map<Node, Delays> nodes = new ConcurrentHashMap<>();
    private final Outliers<Node> outliers = new Outliers<>();
    private int turn;
    private int clockTurn;

    private NodeProbes(CqlSession session) {
        this.session = session;
        policy = UnresponsiveNodesLast.of(session);
        read = session.prepare(READ);
        clock = Answers.prepare(session, CLOCK);
    }

    /** Probes until the session is closed. */
    static NodeProbes start(CqlSession session) {
        var probes = new NodeProbes(session);
        probes.readClocksBeforeFirstWrite();
        var driver = (InternalDriverContext) session.getContext();
        long tick = Slowness.TICK.toMillis();
        // This executor ends with the session.
        ScheduledExecutorService executor = driver.getNettyOptions().adminEventExecutorGroup();
        var _ = executor.scheduleWithFixedDelay(probes::tick, tick, tick, TimeUnit.MILLISECONDS);
        return probes;
    }

    /**
     * The time until the first of a few nodes has answered: the loss of some nodes does not count.
     */
    Latency storeLatency() {
        return store.latency(System.nanoTime());
    }

    Optional<Duration> delayOf(Node node) {
        return Optional.ofNullable(nodes.get(node))
                .map(it -> it.latency(System.nanoTime()).median());
    }

    private synchronized void tick() {
        List<Node> live = policy.liveNodes();
        Collection<Node> known = session.getMetadata().getNodes().values();
        nodes.keySet().retainAll(known);
        live.forEach(it -> nodes.computeIfAbsent(it, _ -> new Delays()));
        long now = System.nanoTime();
        store.tick(now);
        Map<Node, Latency> latencies = new HashMap<>();
        nodes.forEach((node, delays) -> {
            if (live.contains(node)) {
                delays.tick(now);
                latencies.put(node, delays.latency(now));
            } else {
                delays.tickUnconnected();
            }
        });
        Set<Node> ejected = new HashSet<>(outliers.tick(latencies, known));
        ejected.retainAll(live);
        policy.passOver(ejected);
        probe(due(live, now));
        if (!live.isEmpty()) {
            var _ = readClock(live.get(Math.floorMod(clockTurn++, live.size())), live);
        }
    }

    private void readClocksBeforeFirstWrite() {
        List<Node> live = policy.liveNodes();
        live.stream()
                .limit(IN_TURN)
                .map(it -> readClock(it, live))
                .toList()
                .forEach(CompletableFuture::join);
    }

    /** Never fails. */
    private CompletableFuture<Void> readClock(Node node, List<Node> live) {
        if (!(session.getContext().getTimestampGenerator() instanceof WriteTimestamps timestamps)) {
            return CompletableFuture.allOf();
        }
        long sent = System.nanoTime();
        Consumer<AsyncResultSet> note =
                answer -> {
                    Answers.requireFit(answer);
                    if (System.nanoTime() - sent <= CLOCK_TIME.toNanos()) {
                        timestamps.saw(node, Objects.requireNonNull(answer.one()).getLong(0));
                        timestamps.follow(live);
                    }
                };
        return session.executeAsync(clock.bind().setNode(node).setTimeout(CLOCK_TIME))
                .thenAccept(note)
                .exceptionally(_ -> null)
                .toCompletableFuture();
    }

    private Set<Node> due(List<Node> live, long now) {
        Set<Node> due = new HashSet<>();
        for (int i = 0; i < Math.min(IN_TURN, live.size()); i++) {
            due.add(live.get(Math.floorMod(turn++, live.size())));
        }
        Set<Node> suspects = new HashSet<>();
        nodes.forEach((node, delays) -> {
            if (isNoticeable(delays.last(now)) || isNoticeable(delays.latency(now).median())) {
                suspects.add(node);
            }
        });
        // If most are slow, more probes would only add to their load.
        if (2 * suspects.size() <= live.size()) {
            due.addAll(suspects);
        }
        return due;
    }

    private static boolean isNoticeable(Duration delay) {
        return delay.compareTo(Slowness.NOTICEABLE) >= 0;
    }

    private void probe(Set<Node> due) {
        long ofStore = store.begin(System.nanoTime());
        var open = new AtomicInteger(due.size() + 1);
        Runnable ended =
                () -> {
                    if (open.decrementAndGet() == 0) {
                        store.failed(ofStore); // unless one has succeeded
                    }
                };
        due.forEach(node -> probe(node, ofStore, ended));
        ended.run();
    }

    private void probe(Node node, long ofStore, Runnable ended) {
        Delays delays = nodes.computeIfAbsent(node, _ -> new Delays());
        long number = delays.begin(System.nanoTime());
        BiConsumer<AsyncResultSet, Throwable> note =
                (_, failure) -> {
                    // A node that refuses at once is not slow: the driver asks the next one.
                    delays.answered(number, System.nanoTime());
                    if (failure == null) {
                        store.answered(ofStore, System.nanoTime());
                    }
                    ended.run();
                };
        var _ =
                session.executeAsync(read.bind("probe-" + System.nanoTime()).setNode(node))
                        .whenComplete(note);
    }
}
