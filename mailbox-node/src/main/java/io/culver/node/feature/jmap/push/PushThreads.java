package io.culver.node.feature.jmap.push;

import io.culver.runtime.Parallel;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each key a thread while it has work. What is added meanwhile is merged for the thread's
 * next pass. Thread-safe.
 */
final class PushThreads<K, V> {
    private static final Logger log = LoggerFactory.getLogger(PushThreads.class);

    private final PushSubscriptions subscriptions;
    private final Duration pause;
    private final Function<K, Worker<V>> workers;
    private final Map<K, Set<V>> waiting = new HashMap<>();

    interface Worker<V> {
        /** Returns whether it needs another pass even if nothing is added. */
        boolean pass(Set<V> added);
    }

    /**
     * @param pause after each pass
     */
    PushThreads(PushSubscriptions subscriptions, Duration pause, Function<K, Worker<V>> workers) {
        this.subscriptions = subscriptions;
        this.pause = pause;
        this.workers = workers;
    }

    /** Returns at once. Drops the work if too many keys have some. */
    synchronized void add(K key, Set<V> work) {
        if (work.isEmpty()) {
            return;
        }
        Set<V> earlier = waiting.get(key);
        if (earlier != null) {
            earlier.addAll(work);
        } else if (waiting.size() >= PushLimits.ACCOUNTS) {
            subscriptions.calls().count("dropped");
        } else {
            try {
                Executor threads = subscriptions.environment().node().threads().calls();
                Parallel.detach("serves later changes, too", threads, () -> run(key));
                waiting.put(key, new HashSet<>(work));
            } catch (RejectedExecutionException _) {
                subscriptions.calls().count("dropped"); // the node is stopping
            }
        }
    }

    /** Absent if nothing is left to do; the key then has no thread any more. */
    private synchronized Optional<Set<V>> take(K key, boolean goesOn) {
        Set<V> work = Objects.requireNonNull(waiting.remove(key));
        if (work.isEmpty() && !goesOn) {
            return Optional.empty();
        }
        waiting.put(key, new HashSet<>());
        return Optional.of(work);
    }

    private void run(K key) {
        try {
            Worker<V> worker = workers.apply(key);
            Optional<Set<V>> work = take(key, false);
            while (work.isPresent()) {
                boolean goesOn = worker.pass(work.get());
                subscriptions.environment().node().threads().pause(pause);
                work = take(key, goesOn);
            }
        } catch (RuntimeException failure) {
            synchronized (this) {
                waiting.remove(key);
            }
            if (!(failure instanceof CancellationException)) {
                subscriptions.calls().count("dropped");
                log.atInfo()
                        .addKeyValue("account", key)
                        .addKeyValue("reason", failure.getMessage())
                        .log("Push dropped; the next change is pushed again");
            }
        }
    }
}
