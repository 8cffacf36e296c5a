package io.culver.mailbox.handover;

import io.culver.proto.routing.Weight;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** This node's weight, and the callers that follow it. Thread-safe. */
public final class OwnWeight implements AutoCloseable {
    private final Set<Follower> followers = new CopyOnWriteArraySet<>();
    private final CountDownLatch followed = new CountDownLatch(1);
    private volatile Weight weight = Weight.NONE;
    private boolean isClosed;

    /** A process that routes calls. Its methods must not block. */
    public interface Follower {
        void changed(Weight weight);

        void ended();
    }

    public Weight current() {
        return weight;
    }

    /** Sends the present weight, and all later ones. */
    public synchronized void add(Follower follower) {
        follower.changed(weight);
        if (isClosed) {
            follower.ended();
        } else {
            followers.add(follower);
            followed.countDown();
        }
    }

    public void remove(Follower follower) {
        followers.remove(follower);
    }

    /** Once the node is leaving, or while it is withdrawn, its weight does not rise. */
    synchronized void set(Weight next) {
        if (next.isLeaving() || !(weight.isLeaving() || weight.isPassedOver())) {
            send(next);
        }
    }

    /** Gives up the weight, until {@link #resume}. A node that is leaving does so anyway. */
    synchronized void withdraw() {
        set(Weight.PASSED_OVER);
    }

    synchronized void resume(Weight first) {
        if (weight.isPassedOver()) {
            send(first);
        }
    }

    private void send(Weight next) {
        weight = next;
        followers.forEach(it -> it.changed(next));
    }

    /** Marks the node as leaving, and returns its weight. */
    synchronized Weight beginLeaving() {
        set(new Weight(weight.percent(), true));
        return weight;
    }

    void awaitFollower(Duration most) throws InterruptedException {
        var _ = followed.await(most.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Ends all streams, for which a stopping server would wait. */
    @Override
    public synchronized void close() {
        isClosed = true;
        List<Follower> all = List.copyOf(followers);
        followers.clear();
        all.forEach(Follower::ended);
    }
}
