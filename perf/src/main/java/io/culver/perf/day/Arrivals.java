package io.culver.perf.day;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Plans commands at random moments, whether or not earlier ones have ended. If its thread is late,
 * commands keep their planned time. Thread-safe.
 */
final class Arrivals {
    private final int accounts;
    private final Consumer<Task> due;
    private final RandomGenerator random = RandomGenerator.of("L64X128MixRandom");

    /** Fair, so that the pace can be changed while commands are overdue. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private final Condition changed = lock.newCondition();
    private Mix mix = Mix.PROVIDER;
    private double perSecond;
    private long next;

    /**
     * @param due gets each command, and must not block
     */
    Arrivals(int accounts, Consumer<Task> due) {
        this.accounts = accounts;
        this.due = due;
    }

    /** When this returns, no command of the earlier pace follows. */
    void pace(Mix newMix, double newPerSecond) {
        lock.lock();
        try {
            mix = newMix;
            perSecond = newPerSecond;
            next = perSecond > 0 ? System.nanoTime() + gap() : 0;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Runs until it is interrupted. */
    void run() throws InterruptedException {
        while (true) {
            lock.lockInterruptibly();
            try {
                while (perSecond == 0 || next - System.nanoTime() > 0) {
                    var _ =
                            changed.awaitNanos(
                                    perSecond == 0 ? Long.MAX_VALUE : next - System.nanoTime());
                }
                due.accept(new Task(mix.draw(random), random.nextInt(accounts), next));
                next += gap();
            } finally {
                lock.unlock();
            }
        }
    }

    private long gap() {
        return (long) (random.nextExponential() * 1e9 / perSecond);
    }
}
