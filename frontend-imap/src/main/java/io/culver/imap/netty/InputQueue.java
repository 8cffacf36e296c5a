package io.culver.imap.netty;

import io.culver.imap.session.Input;
import io.culver.proto.log.LogFacts;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The inputs of one connection, handled in order, one at a time. It uses a thread only while there
 * are inputs, so that an idle connection has none. Thread-safe.
 */
final class InputQueue {

    private final Executor executor;
    private final Consumer<Input> handler;
    private final Runnable whenIdle;
    private final Deque<Input> queue = new ArrayDeque<>(2);

    /** Whether a thread handles an input, or is about to. */
    private boolean isRunning;

    private boolean isPaused;

    /**
     * @param whenIdle is called when all inputs have been handled, or a pause has begun
     */
    InputQueue(Executor executor, Consumer<Input> handler, Runnable whenIdle) {
        this.executor = executor;
        this.handler = handler;
        this.whenIdle = whenIdle;
    }

    synchronized void add(Input input) {
        queue.addLast(input);
        start();
    }

    /**
     * Handles an input on the calling thread, if no other is before it and the condition holds.
     * Returns whether it has.
     *
     * @param isReady whether it can be handled without waiting; may read the session
     */
    boolean handleNow(Input input, Predicate<Input> isReady) {
        synchronized (this) {
            if (!isSettled() || !isReady.test(input)) {
                return false;
            }
            isRunning = true;
        }
        LogFacts before = LogFacts.current();
        handler.accept(input);
        before.apply();
        synchronized (this) {
            isRunning = false;
            if (!queue.isEmpty()) {
                start();
            }
        }
        return true;
    }

    /** Adds the inputs at once: none is handled until all are queued. */
    synchronized void addAll(Collection<Input> inputs) {
        if (!inputs.isEmpty()) {
            queue.addAll(inputs);
            start();
        }
    }

    /**
     * Stops after the current input, until {@link #resume}, {@link #interrupt} or {@link
     * #addFirst}.
     */
    synchronized void pause() {
        isPaused = true;
    }

    /** If paused, continues with this input first. Otherwise drops it. */
    synchronized void resume(Input first) {
        if (isPaused) {
            isPaused = false;
            queue.addFirst(first);
            start();
        }
    }

    /** If paused, continues with this input first. Otherwise adds it last. */
    synchronized void interrupt(Input input) {
        if (isPaused) {
            resume(input);
        } else {
            add(input);
        }
    }

    /** Adds an input before all others, and ends any pause. */
    synchronized void addFirst(Input input) {
        isPaused = false;
        queue.addFirst(input);
        start();
    }

    private void start() {
        if (!isRunning && !isPaused) {
            isRunning = true;
            executor.execute(this::run);
        }
    }

    private void run() {
        for (Input input = next(); input != null; input = next()) {
            handler.accept(input);
        }
        whenIdle.run();
    }

    private synchronized @Nullable Input next() {
        Input input = isPaused ? null : queue.pollFirst();
        isRunning = input != null;
        return input;
    }

    /** Whether an input is being handled, or waits. */
    synchronized boolean isBusy() {
        return isRunning || !queue.isEmpty();
    }

    /** Whether all inputs have been handled, and no command waits for the end of a pause. */
    synchronized boolean isSettled() {
        return !isBusy() && !isPaused;
    }

    synchronized int size() {
        return queue.size();
    }

    synchronized boolean contains(Predicate<Input> condition) {
        return queue.stream().anyMatch(condition);
    }
}
