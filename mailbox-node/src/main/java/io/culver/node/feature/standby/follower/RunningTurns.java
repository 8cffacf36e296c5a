package io.culver.node.feature.standby.follower;

import io.culver.model.time.Clocks;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.standby.link.SiteLimits;
import io.culver.runtime.Parallel;
import io.culver.runtime.Waits;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** The turns of all passes on one node: at most one for each account or record. Thread-safe. */
final class RunningTurns {
    private static final Duration POLL = Duration.ofMillis(100);

    private final Clock clock;
    private final Semaphore underWay = new Semaphore(SiteLimits.UNDER_WAY, true);
    private final Semaphore awaited = new Semaphore(SiteLimits.AT_ONCE, true);
    private final Semaphore detachable = new Semaphore(SiteLimits.DETACHED);
    private final Set<RecordKey> claimed = ConcurrentHashMap.newKeySet();
    private final Set<RecordKey> detached = ConcurrentHashMap.newKeySet();

    RunningTurns(Clock clock) {
        this.clock = Clocks.monotonic(clock);
    }

    /** Runs the work on a batch once the node has room for its answers. */
    <T> T withRoomFor(Assignment batch, Supplier<T> work) {
        return holding(underWay, batch.items().size(), work);
    }

    /** Runs a step as one of {@link SiteLimits#AT_ONCE}. */
    <T> T inSlot(Supplier<T> step) {
        return holding(awaited, 1, step);
    }

    private static <T> T holding(Semaphore room, int permits, Supplier<T> work) {
        room.acquireUninterruptibly(permits);
        try {
            return work.get();
        } finally {
            room.release(permits);
        }
    }

    /** Returns false if another turn has the key. */
    boolean claim(RecordKey key) {
        if (!claimed.add(key)) {
            return false;
        }
        if (isDetached(key)) {
            release(key);
            return false;
        }
        return true;
    }

    void release(RecordKey key) {
        claimed.remove(key);
    }

    /** Whether its turn continues after its pass. The account stays left out until a later turn. */
    boolean isDetached(RecordKey key) {
        return detached.contains(key);
    }

    /**
     * Runs a turn, and waits {@link SiteLimits#TURN} for it. Then a large one is detached, or must
     * stop soon.
     */
    Assignment.Outcome takeBriefly(AccountTurn turn, Optional<Primary.Fetched> fetched) {
        Instant deadline = clock.instant().plus(SiteLimits.TURN);
        var ended = new CountDownLatch(1);
        Future<Assignment.Outcome> outcome =
                Parallel.begin(
                        Parallel.NEW_THREADS,
                        () -> {
                            try {
                                return turn.take(fetched);
                            } finally {
                                ended.countDown();
                                if (turn.isDetached()) {
                                    detachable.release();
                                    detached.remove(turn.key());
                                }
                            }
                        });
        if (endsBefore(deadline, ended)) {
            return Parallel.await(outcome);
        }
        // The node or its store is slow, and leaving the account out would only add work.
        if (turn.isSmall() && fetched.filter(BatchTurns::needsNoOtherCall).isPresent()) {
            return Parallel.await(outcome);
        }
        if (tryToDetach(turn)) {
            return Assignment.Outcome.unconfirmed(turn.key(), Assignment.Ending.LEFT_OUT);
        }
        turn.stopSoon();
        return Parallel.await(outcome);
    }

    private boolean endsBefore(Instant deadline, CountDownLatch ended) {
        while (!Waits.within(POLL, ended::await)) {
            if (Thread.currentThread().isInterrupted() || clock.instant().isAfter(deadline)) {
                return false;
            }
        }
        return true;
    }

    private boolean tryToDetach(AccountTurn turn) {
        if (!detachable.tryAcquire()) {
            return false;
        }
        detached.add(turn.key());
        if (turn.tryToDetach()) {
            return true;
        }
        detached.remove(turn.key());
        detachable.release();
        return false;
    }
}
