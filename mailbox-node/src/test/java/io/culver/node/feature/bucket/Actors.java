package io.culver.node.feature.bucket;

import io.culver.testkit.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Runs threads one at a time, in the order of the times until which they sleep. So a seed decides
 * how their calls interleave.
 */
final class Actors {
    private final ManualClock clock;
    private final PriorityQueue<Turn> turns =
            new PriorityQueue<>(Comparator.comparing(Turn::time).thenComparingLong(Turn::number));
    private final Semaphore returned = new Semaphore(0);
    private final AtomicReference<Optional<Throwable>> failure =
            new AtomicReference<>(Optional.empty());
    private long count;

    Actors(ManualClock clock) {
        this.clock = clock;
    }

    private record Turn(Instant time, long number, Actor actor) {}

    /** Ends the work of a process that dies: no {@code catch} of the code under test takes it. */
    static final class Death extends Error {
        private static final long serialVersionUID = 1L;

        Death() {
            super(null, null, false, false);
        }
    }

    /** A process. */
    final class Actor {
        private final Semaphore turn = new Semaphore(0);
        private boolean isDead;
        private boolean isEnded;

        void sleep(Duration time) {
            requireAlive();
            if (time.isPositive()) {
                turns.add(new Turn(clock.instant().plus(time), count++, this));
                returned.release();
                turn.acquireUninterruptibly();
                requireAlive();
            }
        }

        void requireAlive() {
            if (isDead || isEnded) {
                throw new Death();
            }
        }

        void die() {
            isDead = true;
            throw new Death();
        }

        private void live(Consumer<Actor> life) {
            turn.acquireUninterruptibly();
            while (!isEnded) {
                isDead = false;
                try {
                    life.accept(this);
                } catch (RuntimeException | Error e) {
                    if (!isDead && !isEnded) {
                        failure.set(Optional.of(e));
                        isEnded = true;
                    }
                }
            }
            returned.release();
        }
    }

    /** Adds a process, which starts again whenever it dies. */
    void start(Consumer<Actor> life) {
        var actor = new Actor();
        turns.add(new Turn(clock.instant(), count++, actor));
        Thread.startVirtualThread(() -> actor.live(life));
    }

    /**
     * Fails as the first process does.
     *
     * @param between runs before each turn, when the clock has advanced
     */
    void runUntil(Instant end, Runnable between) {
        while (!turns.isEmpty() && turns.element().time.isBefore(end)) {
            advanceTo(turns.element().time);
            between.run();
            run(turns.remove().actor);
            failure.get()
                    .ifPresent(it -> {
                        throw it instanceof AssertionError broken
                                ? broken
                                : new AssertionError(it.toString(), it);
                    });
        }
        advanceTo(end);
    }

    private void advanceTo(Instant time) {
        if (time.isAfter(clock.instant())) {
            clock.advance(Duration.between(clock.instant(), time));
        }
    }

    private void run(Actor actor) {
        actor.turn.release();
        returned.acquireUninterruptibly();
    }

    void endAll() {
        while (!turns.isEmpty()) {
            Actor actor = turns.remove().actor;
            actor.isEnded = true;
            run(actor);
        }
    }
}
