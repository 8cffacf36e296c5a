package io.culver.mailbox.grpc;

import io.culver.model.MailException;
import io.culver.proto.mailbox.v1.NameStoreRequest;
import io.culver.proto.mailbox.v1.NameStoreResponse;
import io.culver.proto.mailbox.v1.WeightsGrpc;
import io.culver.proto.routing.Nodes;
import io.culver.storage.StoreLayout;
import io.culver.storage.Succession;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Checks that the other mailbox nodes use this node's store. Otherwise they would spread the
 * delivered mail over two stores, for example if one node keeps the old keyspace after a restore.
 * Of two nodes that differ, the one whose store was replaced by the other's must go, and otherwise
 * the younger one.
 */
public final class SameStore {
    private static final Duration ANSWER = Duration.ofSeconds(3);
    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(5);

    /** Time for a node to find a new one in its target, for which DNS may have to expire. */
    private static final Duration LEAVING = Duration.ofMinutes(1);

    private final Nodes nodes;
    private final Succession succession;
    private final String store;
    private final String randomId;
    private final long started = System.nanoTime();
    private final Semaphore changes = new Semaphore(0);

    /** The ready nodes that have answered since they became ready. */
    private final Set<String> checked = ConcurrentHashMap.newKeySet();

    /** When each node of the replaced store was first found, by {@link System#nanoTime}. */
    private final Map<String, Long> leaving = new ConcurrentHashMap<>();

    /** Asks no node yet. */
    public SameStore(Nodes nodes, StoreLayout layout, Succession succession) {
        this.nodes = nodes;
        this.succession = succession;
        store = layout.id();
        randomId = layout.randomId().map(UUID::toString).orElse("");
        nodes.ring().listen(this::nodesChanged);
    }

    private void nodesChanged() {
        checked.retainAll(nodes.ring().ready());
        leaving.keySet().retainAll(nodes.ring().ready());
        changes.release();
    }

    /** What this node tells the others. */
    NameStoreResponse answer() {
        return NameStoreResponse.newBuilder()
                .setStore(store)
                .setRandomId(randomId)
                .setLastingId(succession.id().orElse(""))
                .setReplaces(succession.replaces().orElse(""))
                .setAgeMillis(ageMillis())
                .build();
    }

    private long ageMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - started);
    }

    /** Why this node must not begin to serve, if a node that serves has another store. */
    public Optional<String> conflictAtStart() throws InterruptedException {
        return conflict(0);
    }

    /**
     * Returns why this node must stop, once it reaches an older node with another store. Nodes that
     * start together, or that are cut off from each other, find each other only later.
     */
    public String awaitConflict() throws InterruptedException {
        while (true) {
            // The age is taken before the calls, so two nodes never both count as the older one.
            Optional<String> conflict = conflict(ageMillis());
            if (conflict.isPresent()) {
                return conflict.get();
            }
            var _ = changes.tryAcquire(BETWEEN_TRIES.toMillis(), TimeUnit.MILLISECONDS);
            changes.drainPermits();
        }
    }

    private Optional<String> conflict(long ownAgeMillis) throws InterruptedException {
        Map<String, Future<NameStoreResponse>> calls = new HashMap<>();
        for (String node : nodes.ring().ready()) {
            if (checked.add(node)) {
                calls.put(node, ask(node));
            }
        }
        for (Map.Entry<String, Future<NameStoreResponse>> call : calls.entrySet()) {
            Optional<String> conflict =
                    answerOf(call.getKey(), call.getValue())
                            .filter(this::isOther)
                            .flatMap(it -> decide(call.getKey(), it, ownAgeMillis));
            if (conflict.isPresent()) {
                return conflict;
            }
        }
        return Optional.empty();
    }

    /** Why this node must go, and not the other one. */
    private Optional<String> decide(String node, NameStoreResponse theirs, long ownAgeMillis) {
        if (succession.id().filter(theirs.getReplaces()::equals).isPresent()) {
            return Optional.of(retire(node, theirs));
        }
        if (succession.replaces().filter(theirs.getLastingId()::equals).isPresent()
                && mayStillLeave(node)) {
            checked.remove(node);
            return Optional.empty();
        }
        return Optional.of(describe(node, theirs))
                .filter(_ -> theirs.getAgeMillis() >= ownAgeMillis);
    }

    /** The note stops this store's other nodes, too, and any that starts later. */
    private String retire(String node, NameStoreResponse theirs) {
        String successor = "the store of mailbox node " + node;
        try {
            succession.retireFor(theirs.getLastingId(), successor);
            return succession.check().orElseGet(() -> describe(node, theirs));
        } catch (MailException _) {
            return describe(node, theirs);
        }
    }

    /**
     * A node believes only the nodes of its own target. So one that stays does not know this node,
     * which is then a rehearsal with a copied configuration.
     */
    private boolean mayStillLeave(String node) {
        long since = leaving.computeIfAbsent(node, _ -> System.nanoTime());
        return System.nanoTime() - since < LEAVING.toNanos();
    }

    private boolean isOther(NameStoreResponse theirs) {
        return !theirs.getStore().equals(store) || !theirs.getRandomId().equals(randomId);
    }

    private Future<NameStoreResponse> ask(String node) {
        return WeightsGrpc.newFutureStub(nodes.at(node))
                .withDeadlineAfter(ANSWER)
                .nameStore(NameStoreRequest.getDefaultInstance());
    }

    /** A node that fails to answer is asked again. */
    private Optional<NameStoreResponse> answerOf(String node, Future<NameStoreResponse> call)
            throws InterruptedException {
        try {
            return Optional.of(call.get());
        } catch (ExecutionException _) {
            checked.remove(node);
            return Optional.empty();
        }
    }

    private String describe(String node, NameStoreResponse other) {
        String theirs =
                other.getStore().equals(store)
                        ? "a keyspace of the same name in another cluster"
                        : other.getStore();
        return "mailbox node %s uses another store: it has %s, and this node has %s; give all nodes of culver.mailbox.target the same Cassandra and keyspace. The node that keeps running can be the wrong one: see \"Nodes with different stores\" in the manual"
                .formatted(node, theirs, store);
    }
}
