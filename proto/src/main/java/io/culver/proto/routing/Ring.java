package io.culver.proto.routing;

import io.culver.model.AccountId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** The ready nodes of a service, as this process sees them. Thread-safe. */
public final class Ring {
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final LongAdder calls = new LongAdder();
    private final LongAdder detours = new LongAdder();
    private volatile Set<String> ready;

    Ring(Set<String> ready) {
        this.ready = Set.copyOf(ready);
    }

    /** The names of the ready nodes. */
    public Set<String> ready() {
        return ready;
    }

    /** The node that owns an account; empty if no node is ready. */
    public Optional<String> nodeOf(AccountId account) {
        return Rendezvous.first(ready, Nodes.key(account));
    }

    /** The node that gets the calls of {@link Nodes#ofKey}; empty if no node is ready. */
    public Optional<String> nodeOfKey(String key) {
        return Rendezvous.first(ready, key);
    }

    /** The one of these nodes that owns a key, for work that only some nodes do. */
    public static Optional<String> nodeAmong(Set<String> nodes, String key) {
        return Rendezvous.first(nodes, key);
    }

    /**
     * Adds a listener for changes of the ready nodes. The listener must not block: until it
     * returns, the channel does not react to changes of its nodes.
     */
    public void listen(Runnable listener) {
        listeners.add(listener);
    }

    /** Waits until a node is ready, but not longer than this. */
    public void awaitReady(Duration most) {
        if (!ready.isEmpty()) {
            return;
        }
        var isReady = new CountDownLatch(1);
        Runnable listener =
                () -> {
                    if (!ready.isEmpty()) {
                        isReady.countDown();
                    }
                };
        listeners.add(listener);
        try {
            listener.run(); // in case a node became ready before the listener was added
            var _ = isReady.await(most.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            listeners.remove(listener);
        }
    }

    void changed(Set<String> nowReady) {
        Set<String> before = ready;
        if (!before.equals(nowReady)) {
            ready = Set.copyOf(nowReady);
            listeners.forEach(Runnable::run);
        }
    }

    void count(boolean isDetour) {
        calls.increment();
        if (isDetour) {
            detours.increment();
        }
    }

    /** The number of calls that were routed by an account or another key. */
    public long calls() {
        return calls.sum();
    }

    /** The number of these calls that went to another node because the key's own was not ready. */
    public long detours() {
        return detours.sum();
    }
}
