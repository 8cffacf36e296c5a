package io.culver.imap.extension.inprogress;

import io.culver.imap.protocol.LongCalls;
import io.culver.imap.protocol.Responder;
import io.culver.imap.protocol.Status;
import io.culver.model.Progress;
import io.culver.proto.log.LogFacts;
import io.culver.runtime.Parallel;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Sends INPROGRESS at regular intervals while a command waits for the store. The call to the store
 * runs in a thread of its own, so that the session's thread is free to write. RFC 9585 §4
 */
final class ProgressNotices implements LongCalls {

    private final Duration interval;

    ProgressNotices(Duration interval) {
        this.interval = interval;
    }

    @Override
    public <T> T await(Responder out, Function<Progress, T> call) {
        return await(out, call, false);
    }

    @Override
    public <T> T awaitRead(Responder out, Function<Progress, T> call) {
        return await(out, call, true);
    }

    /**
     * @param isRead whether the call changes nothing, so that it is cancelled as soon as the client
     *     disconnects
     */
    private <T> T await(Responder out, Function<Progress, T> call, boolean isRead) {
        var reached = new AtomicReference<>(new InProgressCode(out.tag(), 0, 0));
        Progress progress =
                (done, total) -> reached.set(new InProgressCode(out.tag(), done, total));
        var wake = new Semaphore(0);
        var task =
                new FutureTask<T>(() -> call.apply(progress)) {
                    @Override
                    protected void done() {
                        wake.release();
                    }
                };
        Thread.ofVirtual().name("imap-call").start(LogFacts.current().during(task));
        if (isRead) {
            out.onDisconnect(wake::release);
        }
        try {
            while (!task.isDone()) {
                var _ = wake.tryAcquire(interval.toNanos(), TimeUnit.NANOSECONDS);
                if (!task.isDone()) {
                    send(reached.get(), out); // fails if the client has disconnected
                }
            }
            return Parallel.await(task);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the store", stopping);
        } finally {
            out.onDisconnect(() -> {});
            task.cancel(true); // still running only if the client has disconnected
        }
    }

    private static void send(InProgressCode reached, Responder out) {
        out.send(Status.ok(reached, "Still working"));
        out.flush();
    }
}
