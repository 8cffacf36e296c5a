package io.culver.lmtp.session;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Limits the deliveries to each mailbox node, so that those to a slow node hold up no others.
 * Thread-safe.
 */
final class NodeSlots {
    private final int slotsOfNode;

    /** Only nodes with deliveries: in Kubernetes, each restart gives a node a new name. */
    private final Map<String, Slots> byNode = new HashMap<>();

    NodeSlots(int slotsOfNode) {
        this.slotsOfNode = slotsOfNode;
    }

    private static final class Slots {
        private final Semaphore free;
        private int users;

        Slots(int count) {
            free = new Semaphore(count, true);
        }
    }

    /** Waits for a slot. The result releases it, and may be run more than once. */
    Runnable acquire(String node) {
        Slots slots = enter(node);
        slots.free.acquireUninterruptibly();
        var isHeld = new AtomicBoolean(true);
        return () -> {
            if (isHeld.getAndSet(false)) {
                leave(node, slots);
            }
        };
    }

    private synchronized Slots enter(String node) {
        Slots slots = byNode.computeIfAbsent(node, _ -> new Slots(slotsOfNode));
        slots.users++;
        return slots;
    }

    private synchronized void leave(String node, Slots slots) {
        slots.free.release();
        if (--slots.users == 0) {
            byNode.remove(node);
        }
    }

    synchronized int nodes() {
        return byNode.size();
    }
}
