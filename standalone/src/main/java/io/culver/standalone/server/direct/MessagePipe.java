package io.culver.standalone.server.direct;

import io.grpc.SynchronizationContext;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a call: passes on as many messages as the receiver has requested, and then the
 * end. Its methods only queue the receiver's events; {@link #deliver} runs them. Thread-safe.
 */
final class MessagePipe<T> {
    private final SynchronizationContext events;
    private final Consumer<T> receiver;
    private final Queue<T> waiting = new ArrayDeque<>(2);
    private long requested;
    private boolean isClosed;

    /** The last event, while messages wait before it. */
    private @Nullable Runnable end;

    /**
     * @param failures receives what an event throws
     */
    MessagePipe(Consumer<T> receiver, Consumer<Throwable> failures) {
        this.receiver = receiver;
        this.events = new SynchronizationContext((_, failure) -> failures.accept(failure));
    }

    /** Whether the next message would not have to wait. */
    synchronized boolean isReady() {
        return requested > 0 && !isClosed;
    }

    /** Returns whether the pipe has become ready by this request. */
    synchronized boolean request(int count) {
        boolean wasReady = isReady();
        requested += count;
        advance();
        return !wasReady && isReady();
    }

    synchronized void send(T message) {
        if (!isClosed) {
            waiting.add(message);
            advance();
        }
    }

    /** Queues an event before the waiting messages, unless the pipe is closed. */
    synchronized void signal(Runnable event) {
        if (!isClosed) {
            events.executeLater(event);
        }
    }

    /** Queues an event, even after the end. */
    void add(Runnable event) {
        events.executeLater(event);
    }

    /** Ends after the waiting messages. */
    synchronized void close(Runnable last) {
        if (!isClosed) {
            isClosed = true;
            end = last;
            advance();
        }
    }

    /** Drops the waiting messages and ends, unless an end has been passed on. */
    synchronized void abort(Runnable last) {
        if (!isClosed || end != null) {
            isClosed = true;
            waiting.clear();
            end = last;
            advance();
        }
    }

    private void advance() {
        while (requested > 0 && !waiting.isEmpty()) {
            requested--;
            T next = waiting.remove();
            events.executeLater(() -> receiver.accept(next));
        }
        if (end != null && waiting.isEmpty()) {
            events.executeLater(end);
            end = null;
        }
    }

    /** Runs the queued events in order. If a thread is running them already, leaves them to it. */
    void deliver() {
        events.drain();
    }
}
